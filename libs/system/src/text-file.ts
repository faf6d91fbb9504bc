import { readFileSync, statSync } from 'node:fs';
import { decodeText } from './text.js';

export function readTextFile(path: string): string {
  refuseFolder(path);
  return decodeText(readFileSync(path));
}

/** For a path that is about to be read. The system's error EISDIR names neither the path nor a remedy. */
export function refuseFolder(path: string): void {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) return;
  throw new Error(`${path} is a folder. Name a file in it`);
}
