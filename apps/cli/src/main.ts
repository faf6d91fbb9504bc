import { fileURLToPath, pathToFileURL } from 'node:url';
import { processInput } from './input.js';
import { flushOutput, processOutput } from './output.js';
import { execute } from './program.js';

/** Relative to this file, the paths are the same in the repository and in the published package. */
const scripts = {
  node: fileURLToPath(new URL('../../node/dist/split/main.js', import.meta.url)),
  supervisor: fileURLToPath(new URL('../../supervisor/dist/main.js', import.meta.url)),
};

const exitGraceMs = 250;
/** The program that this process has become. It decides by itself when to exit. */
let otherProgram: string | undefined;

process.exitCode = await execute(process.argv.slice(2), {
  ...processOutput(),
  input: processInput,
  run: (project, args) => become(scripts[project], args),
});
// An aborted `fetch` keeps connecting to a silent node, which would delay the exit by up to 10 s.
if (otherProgram === undefined) {
  setTimeout(() => void flushOutput().then(() => process.exit()), exitGraceMs).unref();
}

/**
 * Continues as another program of Quorate, in this process. Resolves with the exit code of that program when it has
 * ended, or with 0 when it has started and keeps running.
 */
async function become(script: string, args: readonly string[]): Promise<number> {
  otherProgram = script;
  process.argv = [process.execPath, script, ...args];
  await import(pathToFileURL(script).href);
  return Number(process.exitCode ?? 0);
}
