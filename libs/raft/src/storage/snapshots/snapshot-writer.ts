import { crc32 } from '../../platform.js';
import type { SnapshotMeta } from '../../core/snapshot.js';
import { StorageError } from '../../errors.js';
import { removeIfThere } from '../files/if-there.js';
import { closeFailed } from '../files/close-failed.js';
import type { VolumeFile, VolumeFiles } from '../files/volume-files.js';
import { attempt } from '../storage-fault.js';
import { encodeHeader, encodeTrailer, endMark, maxChunkBytes, sliceBytes, u32 } from './format.js';

/** Sync after this many bytes, so that syncs of the log do not have to wait for one large sync. */
export const syncBytes = 4 * 1024 * 1024;

/** Writes a snapshot to a new file, in slices. All methods @throw StorageError `full`, `failed` */
export class SnapshotWriter {
  private readonly files: VolumeFiles;
  private readonly path: string;
  private readonly file: VolumeFile;
  private position = 0;
  private synced = 0;
  private checksum = 0;
  private chunks = 0;
  private dataBytes = 0;
  /**
   * Lengths and checksums wait here, so that they are written together with data. One buffer serves all writes, because
   * new ones would cause a full garbage collection every few megabytes.
   */
  private buffer = Buffer.alloc(0);
  private unwritten = 0;

  private constructor(files: VolumeFiles, path: string, file: VolumeFile) {
    this.files = files;
    this.path = path;
    this.file = file;
  }

  static async create(
    files: VolumeFiles,
    path: string,
    meta: SnapshotMeta,
  ): Promise<SnapshotWriter> {
    const file = await attempt(`cannot create ${path}`, files.create(path));
    const writer = new SnapshotWriter(files, path, file);
    writer.add(encodeHeader(meta));
    writer.addChecksum();
    return writer;
  }

  async chunk(data: Uint8Array): Promise<void> {
    if (data.length > maxChunkBytes) {
      throw new StorageError(
        'failed',
        `a chunk of ${data.length} bytes is over the limit of ${maxChunkBytes}. The snapshot was not saved. ` +
          'Make smaller chunks.',
      );
    }
    this.add(u32(data.length));
    for (let at = 0; at < data.length; at += sliceBytes) {
      this.add(data.subarray(at, at + sliceBytes));
      await this.flush();
    }
    this.addChecksum();
    this.chunks += 1;
    this.dataBytes += data.length;
  }

  /** Durable when it resolves. */
  async end(): Promise<{ readonly checksum: number; readonly bytes: number }> {
    this.add(u32(endMark));
    this.add(encodeTrailer(this.chunks, this.dataBytes));
    this.addChecksum();
    await this.flush();
    await this.try(this.file.datasync());
    await this.try(this.file.close());
    return { checksum: this.checksum, bytes: this.position };
  }

  /** Removes the file and ignores errors. What remains is removed when the store is opened again. */
  async abandon(): Promise<void> {
    await closeFailed(this.file);
    await removeIfThere(this.files, this.path).catch(() => undefined);
  }

  private add(bytes: Uint8Array): void {
    this.checksum = crc32(bytes, this.checksum);
    this.append(bytes);
  }

  private addChecksum(): void {
    this.append(u32(this.checksum));
  }

  private append(bytes: Uint8Array): void {
    const end = this.unwritten + bytes.length;
    if (end > this.buffer.length) this.buffer = Buffer.concat([this.buffer], 2 * end);
    this.buffer.set(bytes, this.unwritten);
    this.unwritten = end;
  }

  private async flush(): Promise<void> {
    const bytes = this.buffer.subarray(0, this.unwritten);
    this.unwritten = 0;
    await this.try(this.file.write(bytes, this.position));
    this.position += bytes.length;
    if (this.position - this.synced < syncBytes) return;
    await this.try(this.file.datasync());
    this.synced = this.position;
  }

  private try<T>(work: Promise<T>): Promise<T> {
    return attempt(`cannot write ${this.path}`, work);
  }
}
