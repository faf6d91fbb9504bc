import { existsSync, lchownSync, lstatSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Log } from '@quorate/embed/internals';

/**
 * Gives the files that root creates during `change` to the owner of the volume, or of the directory in which the volume
 * is created. The node's user could not open them otherwise.
 */
export async function keepingOwner<T>(
  volumeDir: string,
  log: Log,
  change: () => Promise<T>,
): Promise<T> {
  if (process.geteuid?.() !== 0) return change();
  const isNew = !existsSync(volumeDir);
  const top = isNew ? firstMissing(resolve(volumeDir)) : realpathSync(volumeDir);
  const { uid, gid } = statSync(isNew ? dirname(top) : top);
  if (uid === 0) {
    const result = await change();
    if (isNew) {
      log.warn(
        `${top} is owned by root. If the node runs as another user, change the owner with chown -R.`,
      );
    }
    return result;
  }
  const before = new Set(filesOfRoot(top));
  try {
    return await change();
  } finally {
    for (const path of filesOfRoot(top)) if (!before.has(path)) lchownSync(path, uid, gid);
  }
}

function firstMissing(path: string): string {
  return existsSync(dirname(path)) ? path : firstMissing(dirname(path));
}

/** Leaves out links, which may lead out of the volume. */
function* filesOfRoot(path: string): Generator<string> {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return;
  if (stats.isDirectory()) {
    for (const name of readdirSync(path)) yield* filesOfRoot(join(path, name));
  }
  if (stats.uid === 0 && (stats.isDirectory() || (stats.isFile() && stats.nlink === 1))) yield path;
}
