export default {
  compilerOptions: {
    runes: true,
    // Shorter than the default class, which almost every element of the first load has.
    cssHash: ({ hash, css }) => `s${hash(css)}`,
  },
};
