import { CommandError, exitCodes } from './errors.js';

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
