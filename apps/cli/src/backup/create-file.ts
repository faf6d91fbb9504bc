import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { lstat, open, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { hasCode } from '../errors.js';

const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Creates a file that only its owner can read. It gets its name when `fill` has succeeded, so a part of a backup never
 * looks like a whole one.
 * @param fill writes the content durably to an empty file with a temporary name
 */
export async function createFile<T>(
  path: string,
  fill: (partial: string) => Promise<T>,
): Promise<T> {
  await refuseExisting(path);
  const partial = join(dirname(path), `.quorate-${randomUUID()}.partial`);
  const stop = (signal: NodeJS.Signals) => {
    rmSync(partial, { force: true });
    process.kill(process.pid, signal);
  };
  for (const signal of stopSignals) process.once(signal, stop);
  try {
    await writeFile(partial, '', { flag: 'wx', mode: 0o600 });
    const result = await fill(partial);
    await refuseExisting(path);
    await rename(partial, path);
    await syncDirectory(dirname(path));
    return result;
  } finally {
    for (const signal of stopSignals) process.off(signal, stop);
    await rm(partial, { force: true });
  }
}

/** An existing file may be the only good backup. */
async function refuseExisting(path: string): Promise<void> {
  const found = await lstat(path).catch(() => null);
  if (found !== null) throw new Error('it exists already (EEXIST). Name a new file.');
}

/** Makes a new name durable. Windows and some network file systems cannot, which is no reason to refuse a backup. */
async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path).catch(() => null);
  try {
    await directory?.sync();
  } catch (error) {
    if (!['EINVAL', 'ENOTSUP', 'EPERM'].some((code) => hasCode(error, code))) throw error;
  } finally {
    await directory?.close();
  }
}
