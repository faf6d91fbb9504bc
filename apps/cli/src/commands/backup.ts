import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { QuorateError } from '@quorate/client';
import { type BackupDownload, downloadBackup } from '@quorate/client/transfer';
import { meantPath } from '@quorate/http';
import { checkBackup } from '../backup/check-backup.js';
import { createFile } from '../backup/create-file.js';
import { type Context, type Printer, show, showChange } from '../context.js';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import { keyCount } from '../output/key-count.js';

/** Saves a backup with every write that was acknowledged before, or with `stale` whatever a node has. */
export async function snapshot(
  context: Context,
  file: string,
  { stale = false }: { stale?: boolean },
): Promise<void> {
  const saved = await createFile(meantPath(file), async (partial) => {
    context.progress('waiting for the snapshot');
    const backup = await downloadBackup(context.client, stale);
    await pipeline(
      withProgress(context, backup),
      createWriteStream(partial, { flags: 'r+', flush: true }),
    );
    return checkBackup(partial, 'the download');
  }).catch((cause: unknown) => {
    const advice =
      !stale && mayLackQuorum(cause) ? ' Without a quorum, --stale saves what a node has.' : '';
    throw new CommandError(
      exitCodes.failed,
      `${file} was not saved: ${messageOf(cause)}${advice}`,
      { cause },
    );
  });
  const caveat = stale ? ' (it may lack the latest writes)' : '';
  const text = `saved the state up to entry ${saved.index} in ${file}${caveat}`;
  await showChange(context, { file, ...saved }, text);
}

export async function verify(printer: Printer, file: string): Promise<void> {
  const found = await checkBackup(meantPath(file));
  const states = (found.states ?? []).map((name) =>
    name === null ? 'a state without a name' : `the state '${name}'`,
  );
  const content = [keyCount(found.keys), ...states].join(', ');
  const text = `${file} is a complete backup: ${content}, up to entry ${found.index}`;
  await show(printer, { file, ...found }, text);
}

async function* withProgress(
  printer: Printer,
  { body, bytes }: BackupDownload,
): AsyncGenerator<Uint8Array> {
  const megabytes = (count: number) => `${(count / 1e6).toFixed(1)} MB`;
  const total = bytes === null ? '' : ` of ${megabytes(bytes)}`;
  let received = 0;
  for await (const chunk of body) {
    received += chunk.length;
    printer.progress(`received ${megabytes(received)}${total}`);
    yield chunk;
  }
}

function mayLackQuorum(error: unknown): boolean {
  return (
    error instanceof QuorateError &&
    (error.code === 'timeout' || error.status === 503 || error.status === 504)
  );
}
