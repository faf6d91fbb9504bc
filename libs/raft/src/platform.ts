/** The functions of Node.js that the library also needs in a browser. There, platform.browser.ts replaces this file. */
import { AsyncLocalStorage } from 'node:async_hooks';
import * as crypto from 'node:crypto';
import { performance } from 'node:perf_hooks';
import { clearTimeout, setImmediate as realImmediate, setTimeout } from 'node:timers';
import * as zlib from 'node:zlib';

export { basename, dirname, join } from 'node:path';
export { isDeepStrictEqual } from 'node:util';
export { randomUUID } from 'node:crypto';

// As a named import, a missing function would be a SyntaxError that names no cause.
if (!('crc32' in zlib)) {
  throw new Error(
    `@quorate/raft needs Node.js 20.15 or newer, but not 21, 22.0 or 22.1, which lack zlib.crc32. This is ${process.version}.`,
  );
}

/** The checksum of everything on disk and on the wire. */
export const { crc32 } = zlib;

/** The fake timers of test runners replace the global functions, and later also those of `node:timers`, but not these. */
export const realTime = { performance, setTimeout, clearTimeout, soon: realImmediate };

/** Calls `fire` after the input that already waits for this process. */
export function soon(fire: () => void): void {
  setImmediate(fire);
}

export function sha256(bytes: Uint8Array): Buffer {
  // A digest as a Buffer gets memory of its own, which takes longer than hashing a short command.
  return Buffer.from(crypto.hash('sha256', bytes, 'binary'), 'binary');
}

/** null in a browser. */
export function asyncContext<T>(): AsyncLocalStorage<T> | null {
  return new AsyncLocalStorage();
}

export function warn(message: string): void {
  process.emitWarning(message, 'QuorateWarning');
}
