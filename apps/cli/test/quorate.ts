import { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { vi } from 'vitest';
import { execute } from '../src/program.js';

/** The built program, for tests that need a process. */
export const script = fileURLToPath(new URL('../bin/quorate.js', import.meta.url));

export interface Outcome {
  readonly code: number;
  /** One character for each byte. */
  readonly output: string;
  readonly errors: string;
  readonly progress: readonly string[];
  /** The other programs that the command has run, with their arguments. */
  readonly runs: readonly (readonly string[])[];
}

/** Runs the command in this process, with `urls` as QUORATE_URL. */
export async function quorateAt(
  urls: string,
  args: readonly string[],
  input: string | Uint8Array = '',
  isTerminal = false,
): Promise<Outcome> {
  const output: Uint8Array[] = [];
  const progress: string[] = [];
  const runs: string[][] = [];
  let errors = '';
  vi.stubEnv('QUORATE_URL', urls);
  const code = await execute(args, {
    print: (text) => {
      output.push(Buffer.from(text));
      return Promise.resolve();
    },
    printError: (text) => void (errors += text),
    isTerminal,
    progress: (line) => void progress.push(line),
    input: () => Readable.from([Buffer.from(input)]),
    run: (program, more) => {
      runs.push([program, ...more]);
      return Promise.resolve(0);
    },
  });
  return { code, output: Buffer.concat(output).toString('latin1'), errors, progress, runs };
}
