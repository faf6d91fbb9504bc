import { crc32 } from '../../platform.js';
import type { SnapshotMeta } from '../../core/snapshot.js';
import { StorageError } from '../../errors.js';
import { removeIfThere } from '../files/if-there.js';
import { closeFailed } from '../files/close-failed.js';
import type { VolumeFile } from '../files/volume-files.js';
import { attempt } from '../storage-fault.js';
import { encodeHeader, encodeTrailer, endMark, maxChunkBytes, sliceBytes } from './format.js';
import type { SnapshotPlace } from './snapshot-directory.js';

/** Sync after this many bytes, so that syncs of the log do not have to wait for one large sync. */
export const syncBytes = 4 * 1024 * 1024;
/** Small chunks share a write of this size, so that the time of a save follows its bytes. */
const sharedWriteBytes = 64 * 1024;
/** The event loop runs only during a write, so chunks that are slow to make are written sooner. */
const maxCollectMs = 5;

/** Writes a snapshot to a new file, in slices. All methods @throw StorageError `full`, `failed` */
export class SnapshotWriter {
  private readonly place: SnapshotPlace;
  private readonly path: string;
  private readonly file: VolumeFile;
  private position = 0;
  private synced = 0;
  private checksum = 0;
  private chunks = 0;
  private dataBytes = 0;
  /**
   * The bytes of the next write. One buffer serves all writes, because new ones would cause a full
   * garbage collection every few megabytes.
   */
  private buffer = Buffer.alloc(0);
  private unwritten = 0;
  /** The bytes of `buffer` from here to `unwritten` are not part of `checksum` yet. */
  private summed = 0;
  private flushedAt: number;

  private constructor(place: SnapshotPlace, path: string, file: VolumeFile) {
    this.place = place;
    this.flushedAt = this.now();
    this.path = path;
    this.file = file;
  }

  static async create(
    place: SnapshotPlace,
    path: string,
    meta: SnapshotMeta,
  ): Promise<SnapshotWriter> {
    const file = await attempt(`cannot create ${path}`, place.files.create(path));
    const writer = new SnapshotWriter(place, path, file);
    writer.append(encodeHeader(meta));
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
    this.appendU32(data.length);
    let rest = data;
    for (; rest.length > sliceBytes; rest = rest.subarray(sliceBytes)) {
      this.append(rest.subarray(0, sliceBytes));
      await this.flush();
    }
    this.append(rest);
    this.addChecksum();
    this.chunks += 1;
    this.dataBytes += data.length;
    const isDue = this.unwritten >= sharedWriteBytes || this.now() >= this.flushedAt + maxCollectMs;
    if (isDue) await this.flush();
  }

  /** Durable when it resolves. */
  async end(): Promise<{ readonly checksum: number; readonly bytes: number }> {
    this.appendU32(endMark);
    this.append(encodeTrailer(this.chunks, this.dataBytes));
    this.addChecksum();
    await this.flush();
    await this.try(this.file.datasync());
    await this.try(this.file.close());
    return { checksum: this.checksum, bytes: this.position };
  }

  /** Removes the file and ignores errors. What remains is removed when the store is opened again. */
  async abandon(): Promise<void> {
    await closeFailed(this.file);
    await removeIfThere(this.place.files, this.path).catch(() => undefined);
  }

  /** A checksum covers all earlier bytes, except the other checksums. */
  private addChecksum(): void {
    this.sum();
    this.appendU32(this.checksum);
    this.summed = this.unwritten;
  }

  private sum(): void {
    if (this.summed === this.unwritten) return;
    this.checksum = crc32(this.buffer.subarray(this.summed, this.unwritten), this.checksum);
  }

  private append(bytes: Uint8Array): void {
    const at = this.reserve(bytes.length);
    this.buffer.set(bytes, at);
  }

  private appendU32(value: number): void {
    const at = this.reserve(4);
    this.buffer.writeUInt32LE(value, at);
  }

  /** Returns the offset of the reserved bytes. It may replace `buffer`. */
  private reserve(bytes: number): number {
    const at = this.unwritten;
    this.unwritten += bytes;
    if (this.unwritten > this.buffer.length) {
      this.buffer = Buffer.concat([this.buffer], 2 * this.unwritten);
    }
    return at;
  }

  private async flush(): Promise<void> {
    this.sum();
    const bytes = this.buffer.subarray(0, this.unwritten);
    this.unwritten = 0;
    this.summed = 0;
    await this.try(this.file.write(bytes, this.position));
    this.position += bytes.length;
    if (this.position - this.synced >= syncBytes) {
      await this.try(this.file.datasync());
      this.synced = this.position;
    }
    this.flushedAt = this.now();
  }

  private now(): number {
    return this.place.now?.() ?? 0;
  }

  private try<T>(work: Promise<T>): Promise<T> {
    return attempt(`cannot write ${this.path}`, work);
  }
}
