import { program } from '../../tools/rolldown/program.js';

/** The published entries, and the one module that a browser replaces: see `browser` in package.json. */
const entries = ['index', 'browser', 'internals', 'testing/index', 'platform', 'platform.browser'];

/** Bundlers split by files. As entries, these get files of their own, so a page can load typed state later. */
const apart = ['node/raft-node', 'typed/replicated'];

export default {
  ...program,
  external: /^node:/,
  input: Object.fromEntries([...entries, ...apart].map((name) => [name, `src/${name}.ts`])),
  // The sources are not in the package, so a source map would lead nowhere.
  output: { ...program.output, chunkFileNames: 'shared/[name].js', sourcemap: false },
};
