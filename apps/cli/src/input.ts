import { createReadStream, fstatSync } from 'node:fs';
import { isWindows } from '@quorate/contract';
import { meantPath, refuseFolder } from '@quorate/system';
import type { Context } from './context.js';
import { CommandError, exitCodes } from './errors.js';

/** Standard input of this process. */
export function processInput(): AsyncIterable<Uint8Array> {
  // Node.js would give an empty stream.
  if (!isWindows() && fstatSync(0).isDirectory()) {
    throw new Error('Standard input is a folder. Name a file in it');
  }
  return process.stdin;
}

/** Otherwise the command would take the empty rest for its input. */
export function refuseUsedInput(): never {
  const message =
    'Standard input cannot have both the token and the data. Nothing was changed. Put the token into QUORATE_TOKEN.';
  throw new CommandError(exitCodes.usage, message);
}

/** The bytes of a file that the user has named. `-` is standard input. */
export function bytesOf(io: Pick<Context, 'input'>, file: string): AsyncIterable<Uint8Array> {
  if (file === '-') return io.input();
  const path = meantPath(file);
  refuseFolder(path);
  return createReadStream(path);
}

/** Reads a stream to its end. @throws CommandError with this advice if it has more than `maxBytes` */
export async function readAll(
  source: AsyncIterable<Uint8Array>,
  maxBytes: number,
  advice: string,
): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of source) {
    bytes += chunk.length;
    if (bytes > maxBytes) {
      const message = `The input is larger than the limit of ${maxBytes / 2 ** 20} MiB. Nothing was changed. ${advice}`;
      throw new CommandError(exitCodes.failed, message);
    }
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
