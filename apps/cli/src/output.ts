import { fstatSync, writeFileSync } from 'node:fs';
import { isWindows } from '@quorate/contract';
import { CommandError, exitCodes, hasCode, messageOf } from './errors.js';

/** Where a command prints. */
export interface Output {
  /** Whether `print` writes to a terminal. */
  readonly isTerminal: boolean;
  /** Resolves when the text is written, so that a slow reader slows the command down. @throws CommandError */
  print(text: string | Uint8Array): Promise<void>;
  printError(text: string): void;
  /** Shows a line on a terminal until something else is printed. */
  progress(line: string): void;
}

const progressEveryMs = 100;

/** Standard output and standard error of this process. */
export function processOutput(): Output {
  const { stdout, stderr } = process;
  // Each write to standard output reports its own error, and an error of standard error cannot be reported.
  for (const stream of [stdout, stderr]) stream.on('error', () => undefined);
  // On Windows, `fstat` fails for some inherited handles.
  const isFile = !isWindows() && fstatSync(stdout.fd).isFile();
  let progressAt = -Infinity;
  let showsProgress = false;
  const clearProgress = () => {
    if (showsProgress) stderr.write('\r\x1b[K');
    showsProgress = false;
  };
  process.once('exit', clearProgress);

  return {
    isTerminal: stdout.isTTY,
    async print(text) {
      if (stdout.isTTY) clearProgress();
      try {
        // The stream of a file does not report that only a part of a text has fitted on the disk.
        if (isFile) writeFileSync(stdout.fd, text);
        else await write(stdout, text);
      } catch (cause) {
        // A program such as `head` closes the pipe when it has read enough.
        const code = hasCode(cause, 'EPIPE') ? exitCodes.done : exitCodes.failed;
        throw new CommandError(code, `The output cannot be written (${messageOf(cause)}).`, {
          cause,
        });
      }
    },
    printError(text) {
      clearProgress();
      stderr.write(text);
    },
    progress(line) {
      if (!stderr.isTTY || performance.now() < progressAt + progressEveryMs) return;
      clearProgress();
      stderr.write(line);
      showsProgress = true;
      progressAt = performance.now();
    },
  };
}

/** Resolves when all that this process has printed is written, or cannot be written. */
export async function flushOutput(): Promise<void> {
  await Promise.allSettled([process.stdout, process.stderr].map((stream) => write(stream, '')));
}

function write(stream: NodeJS.WriteStream, text: string | Uint8Array): Promise<void> {
  return new Promise((resolve, reject) => {
    stream.write(text, (error) => (error ? reject(error) : resolve()));
  });
}

/** Columns that are as wide as their widest cell. */
export function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [header, ...rows];
  const widths = header.map((_, column) =>
    lines.reduce((width, cells) => Math.max(width, cells[column]?.length ?? 0), 0),
  );
  const text = lines.map((cells) =>
    cells
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
  return text.join('\n');
}

export function keyCount(count: number): string {
  return count === 1 ? '1 key' : `${count} keys`;
}
