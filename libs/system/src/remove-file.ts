import { unlinkSync } from 'node:fs';
import { retryWhileOpen } from './retry-while-open.js';

/** Removes a file or a link, if it exists. */
export function removeFile(path: string): void {
  try {
    retryWhileOpen(() => unlinkSync(path));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
