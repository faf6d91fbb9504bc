import { fileURLToPath } from 'node:url';
import { become } from './commands/programs.js';
import { processInput } from './input.js';
import { processOutput } from './output/output.js';
import { execute } from './program.js';

/** Relative to this file, the paths are the same in the repository and in the published package. */
const scripts = {
  node: fileURLToPath(new URL('../../node/dist/split/main.js', import.meta.url)),
  supervisor: fileURLToPath(new URL('../../supervisor/dist/main.js', import.meta.url)),
};

process.exitCode = await execute(process.argv.slice(2), {
  ...processOutput(),
  input: processInput,
  run: (project, args) => become(scripts[project], args),
});
