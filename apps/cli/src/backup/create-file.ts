import { randomUUID } from 'node:crypto';
import { rmSync, statSync } from 'node:fs';
import { lstat, open, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode } from '../errors.js';

const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const partialPattern = /^\.quorate-[\da-f-]{36}\.partial$/;
/** A download that is silent for so long has ended. If not, it fails when its file is gone, and harms no backup. */
const abandonedMs = 15 * 60_000;

/**
 * Creates a file that only its owner can read. It gets its name when `fill` has succeeded, so a part of a backup never
 * looks like a whole one.
 * @param fill writes the content durably to an empty file with a temporary name in `folder`, and returns its final path
 */
export async function createFile<T extends { readonly path: string }>(
  folder: string,
  fill: (partial: string) => Promise<T>,
): Promise<T> {
  refuseMissingFolder(folder);
  await removeAbandoned(folder);
  const partial = join(folder, `.quorate-${randomUUID()}.partial`);
  const stop = (signal: NodeJS.Signals) => {
    rmSync(partial, { force: true });
    process.kill(process.pid, signal);
  };
  for (const signal of stopSignals) process.once(signal, stop);
  try {
    await writeFile(partial, '', { flag: 'wx', mode: 0o600 });
    const result = await fill(partial);
    await rename(partial, result.path);
    await syncDirectory(folder);
    return result;
  } finally {
    for (const signal of stopSignals) process.off(signal, stop);
    await rm(partial, { force: true });
  }
}

export function refuseMissingFolder(folder: string): void {
  if (statSync(folder, { throwIfNoEntry: false }) !== undefined) return;
  throw new Error(`the folder ${folder} does not exist. Create it, or mount its disk.`);
}

/** An existing file may be the only good backup. */
export async function refuseExisting(path: string): Promise<void> {
  const found = await lstat(path).catch(() => null);
  if (found === null) return;
  const advice = found.isDirectory() ? 'To save into a folder, add --keep N.' : 'Name a new file.';
  throw new Error(`it exists already (EEXIST). ${advice}`);
}

/** Removes what killed runs have left. A file of another user is no reason to refuse a backup. */
async function removeAbandoned(folder: string): Promise<void> {
  const names = await readdir(folder).catch(() => []);
  const remove = async (name: string) => {
    const { mtimeMs } = await lstat(join(folder, name));
    // A time in the future is from before the clock was set back.
    if (Math.abs(Date.now() - mtimeMs) > abandonedMs) await rm(join(folder, name));
  };
  await Promise.allSettled(names.filter((name) => partialPattern.test(name)).map(remove));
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
