import { corrupt, isCode, storageFault } from '../storage-fault.js';
import type { VolumeFiles } from './volume-files.js';

/**
 * Reads a small text file. Resolves with null if it does not exist.
 * @param parse returns null for a damaged text
 * @throws StorageError `corrupt`, `failed`
 */
export async function readChecked<T>(
  files: VolumeFiles,
  path: string,
  parse: (text: string) => T | null,
): Promise<T | null> {
  let bytes: Buffer;
  try {
    bytes = await files.read(path);
  } catch (error) {
    if (isCode(error, 'ENOENT')) return null;
    throw storageFault(`cannot read ${path}`, error);
  }
  const content = parse(bytes.toString());
  if (content === null) throw corrupt(path, 0, 'its content has changed');
  return content;
}
