import { fsync } from 'node:fs';
import { open } from 'node:fs/promises';
import { promisify } from 'node:util';
import { isWindows } from '@quorate/contract';
import { hasCode } from './errors.js';

/** Makes a new name durable. Some network file systems cannot, which is no reason to fail a command. */
export async function syncDirectory(path: string): Promise<void> {
  // Windows syncs a directory only with write access. Its network drives then fail with EISDIR.
  const directory = await open(path, isWindows() ? 'r+' : 'r').catch(() => null);
  try {
    // The `FileHandle` of Yarn's Plug'n'Play cannot sync.
    if (directory) await promisify(fsync)(directory.fd);
  } catch (error) {
    if (!['EINVAL', 'EISDIR', 'ENOTSUP', 'EPERM'].some((code) => hasCode(error, code))) throw error;
  } finally {
    await directory?.close();
  }
}
