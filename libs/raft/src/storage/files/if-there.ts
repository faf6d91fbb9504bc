import { isCode } from '../storage-fault.js';
import type { VolumeFiles } from './volume-files.js';

export async function removeIfThere(files: VolumeFiles, path: string): Promise<void> {
  try {
    await files.remove(path);
  } catch (error) {
    if (!isCode(error, 'ENOENT')) throw error;
  }
}

export async function readIfThere(files: VolumeFiles, path: string): Promise<Buffer | null> {
  try {
    return await files.read(path);
  } catch (error) {
    if (isCode(error, 'ENOENT')) return null;
    throw error;
  }
}
