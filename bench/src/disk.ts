import {
  closeSync,
  constants,
  fdatasyncSync,
  mkdtempSync,
  openSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';

const preallocatedBytes = 64 * 1024 * 1024;
/** More data would fill the disk's cache and wear the disk without a more accurate result. */
const maxBytes = 128 * 1024 * 1024;

/** The period in which a disk is measured. It ends after `seconds`, or earlier after `maxBytes`. */
export class MeasuringPeriod {
  readonly #startedAt = performance.now();

  constructor(private readonly seconds: number) {}

  continues(bytesWritten: number): boolean {
    return bytesWritten < maxBytes && this.#elapsedSeconds < this.seconds;
  }

  perSecond(count: number): number {
    return count / this.#elapsedSeconds;
  }

  get #elapsedSeconds(): number {
    return (performance.now() - this.#startedAt) / 1000;
  }
}

/**
 * Durable writes per second to a plain preallocated file, each of `bytes` and followed by an `fdatasync`. This is
 * the most that the disk can do for a single writer.
 */
export function rawSyncs(parent: string, bytes: number, seconds: number): number {
  const dir = mkdtempSync(join(parent, 'raw-'));
  try {
    const file = openSync(preallocated(dir), 'r+');
    const data = Buffer.alloc(bytes, 1);
    const period = new MeasuringPeriod(seconds);
    let syncs = 0;
    while (period.continues(syncs * bytes)) {
      writeSync(file, data, 0, bytes, offsetOf(syncs, bytes));
      fdatasyncSync(file);
      syncs += 1;
    }
    closeSync(file);
    return period.perSecond(syncs);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

/**
 * The same, but without blocking the event loop: Node.js performs each write in another thread. With `O_DSYNC`, as
 * in the log store on Linux, write and sync are one call and need that thread only once.
 */
export async function threadedSyncs(
  parent: string,
  bytes: number,
  seconds: number,
): Promise<number> {
  const dir = mkdtempSync(join(parent, 'raw-'));
  try {
    const file = await open(preallocated(dir), constants.O_RDWR | constants.O_DSYNC);
    const data = Buffer.alloc(bytes, 1);
    const period = new MeasuringPeriod(seconds);
    let syncs = 0;
    while (period.continues(syncs * bytes)) {
      await file.write(data, 0, bytes, offsetOf(syncs, bytes));
      syncs += 1;
    }
    await file.close();
    return period.perSecond(syncs);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

export function preallocated(dir: string): string {
  const path = join(dir, 'raw');
  const file = openSync(path, 'w');
  const zeros = Buffer.alloc(1 << 20);
  for (let at = 0; at < preallocatedBytes; at += zeros.length) {
    writeSync(file, zeros, 0, zeros.length, at);
  }
  fdatasyncSync(file);
  closeSync(file);
  return path;
}

/** Offset of a write. After the end of the file, writes continue near its start. */
export function offsetOf(write: number, bytes: number): number {
  return (write * bytes) % (preallocatedBytes - bytes);
}
