import { readFileSync, statSync } from 'node:fs';

export function readTextFile(path: string): string {
  refuseFolder(path);
  return decodeText(readFileSync(path));
}

/** For a path that is about to be read. The system's error EISDIR names neither the path nor a remedy. */
export function refuseFolder(path: string): void {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) return;
  throw new Error(`${path} is a folder. Name a file in it`);
}

/** Decodes UTF-8 or, as PowerShell writes it, UTF-16. A byte order mark is left out. */
export function decodeText(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder('utf-16le').decode(bytes);
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return new TextDecoder('utf-16be').decode(bytes);
  return new TextDecoder().decode(bytes);
}
