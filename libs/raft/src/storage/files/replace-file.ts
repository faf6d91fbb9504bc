import type { VolumeFiles } from './volume-files.js';
import { dirname } from '../../platform.js';
import { closeFailed } from './close-failed.js';

/** The path under which the new content is written until it is complete. */
export function unfinishedPath(path: string): string {
  return `${path}.tmp`;
}

/**
 * Replaces the content of a file by a rename, so a reader sees the old content or the new one, never a part.
 * Durable when it resolves.
 */
export async function replaceFile(
  files: VolumeFiles,
  path: string,
  content: Buffer,
): Promise<void> {
  const unfinished = unfinishedPath(path);
  const file = await files.create(unfinished);
  try {
    await file.write(content, 0);
    await file.datasync();
  } catch (error) {
    await closeFailed(file);
    throw error;
  }
  await file.close();
  await files.rename(unfinished, path);
  await files.syncDirectory(dirname(path));
}
