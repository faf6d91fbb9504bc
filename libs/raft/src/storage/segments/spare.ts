import { join } from '../../platform.js';
import { closeFailed } from '../files/close-failed.js';
import type { VolumeFile, VolumeFiles } from '../files/volume-files.js';
import type { FreeFiles } from './free-files.js';
import { segmentName } from './segment.js';

/** Zeros are written and synced in slices of this size, so that syncs of the log do not wait for long. */
export const sliceBytes = 512 * 1024;
export const zeros = Buffer.alloc(sliceBytes);

/** A file that becomes the next segment. It holds zeros or frames of an earlier segment. */
export interface Spare {
  readonly file: VolumeFile;
  readonly bytes: number;
}

/** Creates the file of the next segment while the current one is being filled. */
export class SpareMaker {
  private readonly files: VolumeFiles;
  private readonly dir: string;
  private readonly free: FreeFiles;
  private readonly progressed: () => void;
  private ready: Promise<Spare | null> | null = null;
  private closing = false;

  /** @param progressed called after each sync for a spare */
  constructor(files: VolumeFiles, dir: string, free: FreeFiles, progressed: () => void) {
    this.files = files;
    this.dir = dir;
    this.free = free;
    this.progressed = progressed;
  }

  /** Creates a spare in the background. If that fails, `take` tries again and reports its error. */
  prepare(number: number, bytes: number): void {
    this.ready ??= this.make(number, bytes).catch(() => null);
  }

  /** Returns the prepared spare, or creates one if there is none or it is too small. */
  async take(number: number, bytes: number): Promise<Spare> {
    const spare = await this.ready;
    this.ready = null;
    if (spare !== null && spare.bytes >= bytes) return spare;
    await spare?.file.close();
    return this.make(number, bytes);
  }

  async close(): Promise<void> {
    this.closing = true;
    const spare = await this.ready;
    this.ready = null;
    await spare?.file.close();
  }

  /** When it resolves, the file is durable, and so is the name of the next spare (segment.ts has the reason). */
  private async make(number: number, bytes: number): Promise<Spare> {
    const { files, dir } = this;
    const path = this.path(number);
    // Before the first segment of a volume exists, no sync of the log can wait for this one.
    const syncBytes = number === 1 ? bytes : sliceBytes;
    const file =
      (await this.free.take(path, bytes)) ?? (await this.createFilled(path, bytes, syncBytes));
    try {
      const next = await files.create(this.path(number + 1));
      await next.close();
      await files.syncDirectory(dir);
      this.progressed();
    } catch (error) {
      await closeFailed(file);
      throw error;
    }
    return { file, bytes };
  }

  /** @param syncBytes syncs whenever this many more bytes are written, and at the end */
  private async createFilled(path: string, bytes: number, syncBytes: number): Promise<VolumeFile> {
    const file = await this.files.create(path);
    try {
      for (let at = 0; at < bytes; at += sliceBytes) {
        if (this.closing) throw new Error('the log is closing');
        const end = Math.min(at + sliceBytes, bytes);
        await file.write(zeros.subarray(0, end - at), at);
        if (end < bytes && end % syncBytes !== 0) continue;
        await file.datasync();
        this.progressed();
      }
      return file;
    } catch (error) {
      await closeFailed(file);
      throw error;
    }
  }

  private path(number: number): string {
    return join(this.dir, segmentName(number, 'spare'));
  }
}
