import { program } from '../../tools/rolldown/program.js';

export default {
  ...program,
  input: 'src/main.ts',
  // The `main` of jsonc-parser loads its files in a way that a bundler cannot follow.
  resolve: { mainFields: ['module', 'main'] },
};
