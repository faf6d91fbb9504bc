import { fileURLToPath, pathToFileURL } from 'node:url';
import { processInput } from './input.js';
import { processOutput } from './output.js';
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

/**
 * Continues as another program of Quorate, in this process. Resolves with the exit code of that program when it has
 * ended, or with 0 when it has started and keeps running.
 */
async function become(script: string, args: readonly string[]): Promise<number> {
  process.argv = [process.execPath, script, ...args];
  await import(pathToFileURL(script).href);
  return Number(process.exitCode ?? 0);
}
