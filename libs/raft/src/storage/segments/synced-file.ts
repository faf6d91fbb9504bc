import { closeFailed } from '../files/close-failed.js';
import type { VolumeFile, VolumeFiles } from '../files/volume-files.js';

/** More concurrent writes would not keep the disk busier, but would occupy the threads that other files need. */
export const maxInFlight = 3;

/** A large write is split into slices of this size, so that a slow disk reports progress. */
const sliceBytes = 1024 * 1024;

/**
 * A file that accepts up to three concurrent durable writes. Each uses its own file descriptor.
 *
 * Linux does not track which write a failed write-back belongs to. It reports the failure once on each
 * file that was open when it occurred (https://docs.kernel.org/filesystems/vfs.html, "Handling errors
 * during writeback"). If two writes share a descriptor, the wrong one may get the error and the failed one may
 * succeed. Here each descriptor is opened before its write starts and has one write at a time. So a write that
 * resolves is on the disk. One that rejects may be there too.
 */
export class SyncedFile {
  private readonly idle: VolumeFile[];

  private constructor(private readonly descriptors: readonly VolumeFile[]) {
    this.idle = [...descriptors];
  }

  static async open(files: VolumeFiles, path: string): Promise<SyncedFile> {
    const descriptors: VolumeFile[] = [];
    try {
      while (descriptors.length < maxInFlight) descriptors.push(await files.openSynced(path));
    } catch (error) {
      for (const descriptor of descriptors) await closeFailed(descriptor);
      throw error;
    }
    return new SyncedFile(descriptors);
  }

  /** Durable when it resolves. @param progressed called after each durable slice */
  async write(bytes: Uint8Array, position: number, progressed: () => void): Promise<void> {
    const descriptor = this.idle.pop();
    if (descriptor === undefined) throw new Error(`${maxInFlight} writes are in flight already`);
    try {
      for (let at = 0; at < bytes.length; at += sliceBytes) {
        await descriptor.write(bytes.subarray(at, at + sliceBytes), position + at);
        progressed();
      }
    } finally {
      this.idle.push(descriptor);
    }
  }

  /** Waits for the writes in flight. */
  async close(): Promise<void> {
    const closing = this.descriptors.map((descriptor) => descriptor.close());
    await Promise.allSettled(closing);
    await Promise.all(closing);
  }
}
