import fs, { fstatSync, lstatSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { spyOnSync } from '@quorate/test-kit/syncs';
import { onTestFinished, vi } from 'vitest';

/** The result for a file that a power cut leaves complete, at any moment after it got its name. */
export const durable = { isSyncedBeforeRename: true, isNameSynced: true };

/** Records the syncs below `root` until the test ends. Returns a function that tells how a file was synced. */
export function recordSyncs(root: string): (path: string) => typeof durable {
  /** By inode and size, the path that a file had at its sync. */
  const syncedFiles = new Map<string, string>();
  /** The inode and path of each entry that a folder had at its sync. */
  const syncedNames = new Set<string>();

  const record = (fd: number) => {
    const { ino, size } = fstatSync(fd);
    const names = readdirSync(root, { recursive: true, encoding: 'utf8' });
    for (const path of names.map((name) => join(root, name))) {
      const entry = lstatSync(path);
      if (entry.ino === ino) syncedFiles.set(`${ino} ${size}`, path);
      if (lstatSync(dirname(path)).ino === ino) syncedNames.add(`${entry.ino} ${path}`);
    }
  };
  spyOnSync('fsync').mockImplementation((fd) => Promise.resolve(fd).then(record));
  // The option `flush` of `writeFileSync` calls this one.
  const spy = vi.spyOn(fs, 'fsyncSync').mockImplementation(record);
  onTestFinished(() => spy.mockRestore());

  return (path) => {
    const { ino, size } = lstatSync(path);
    return {
      isSyncedBeforeRename: (syncedFiles.get(`${ino} ${size}`) ?? path) !== path,
      isNameSynced: syncedNames.has(`${ino} ${path}`),
    };
  };
}
