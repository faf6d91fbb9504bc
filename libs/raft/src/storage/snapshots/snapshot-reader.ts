import { crc32 } from '../../platform.js';
import type { SnapshotInfo, SnapshotMeta } from '../../core/snapshot.js';
import { StorageError } from '../../errors.js';
import type { ReadableFile } from '../files/volume-files.js';
import { attempt, corrupt } from '../storage-fault.js';
import {
  checksumBytes,
  endMark,
  formatVersions,
  headBytes,
  magic,
  maxChunkBytes,
  maxMetaBytes,
  sliceBytes,
  trailerBytes,
} from './format.js';
import { snapshotId } from './names.js';

/**
 * Reads a snapshot from its first byte to its last, in slices, and checks all of it.
 * All methods @throw StorageError `corrupt`, with file and offset, or `failed`.
 */
export class SnapshotReader {
  /** Number of bytes from the start whose checksums were correct. */
  validBytes = 0;
  private readonly file: ReadableFile;
  private readonly path: string;
  private readonly advice: string;
  private position = 0;
  private window: Buffer = Buffer.alloc(0);
  private windowStart = 0;
  private checksum = 0;
  private chunks = 0;
  private dataBytes = 0;

  /** @param advice what to do if the file is damaged, for the error message */
  constructor(file: ReadableFile, path: string, advice: string) {
    this.file = file;
    this.path = path;
    this.advice = advice;
  }

  async *all(): AsyncGenerator<Uint8Array> {
    await this.meta();
    for (;;) {
      const chunk = this.chunkInWindow() ?? (await this.chunk());
      if (chunk === null) return;
      yield chunk;
    }
  }

  /** Reads the whole file. Resolves with its metadata when all checksums are correct. */
  async check(onChunk?: (chunk: Uint8Array) => void | Promise<void>): Promise<SnapshotInfo> {
    const meta = await this.meta();
    for (;;) {
      const chunk = this.chunkInWindow() ?? (await this.chunk());
      if (chunk === null) break;
      if (onChunk !== undefined) await onChunk(chunk);
    }
    return { ...meta, id: snapshotId(meta, this.checksum), bytes: this.position };
  }

  /** Must be called first. */
  async meta(): Promise<SnapshotMeta> {
    const head = await this.readChecked(headBytes);
    if (!head.subarray(0, magic.length).equals(magic)) {
      throw this.damage(0, 'it does not start like a snapshot');
    }
    const metaBytes = head.readUInt32LE(magic.length + 4);
    if (metaBytes > maxMetaBytes) throw this.damage(0, 'its header is too long');
    const meta = await this.readSliced(metaBytes);
    await this.checkChecksum();
    const format = head.readUInt32LE(magic.length);
    if (!Object.values<number>(formatVersions).includes(format)) throw this.unknownFormat(format);
    // The checksum is correct, so this is the JSON that `encodeHeader` wrote.
    return JSON.parse(meta.toString()) as SnapshotMeta;
  }

  /** The next chunk. null after the last one, when the whole file has been checked. */
  async chunk(): Promise<Uint8Array | null> {
    const start = this.position;
    const length = (await this.readChecked(4)).readUInt32LE(0);
    if (length === endMark) {
      await this.end(start);
      return null;
    }
    if (length > maxChunkBytes) throw this.damage(start, 'a chunk is too long');
    const data = await this.readSliced(length);
    await this.checkChecksum();
    this.chunks += 1;
    this.dataBytes += length;
    return data;
  }

  /**
   * The next chunk, if it has been read already and is intact; otherwise null, and `chunk` must
   * continue. Promises would cost a small chunk several times as much as its bytes.
   */
  private chunkInWindow(): Uint8Array | null {
    const { window } = this;
    const start = this.position - this.windowStart;
    if (start + 4 > window.length) return null;
    const end = start + 4 + window.readUInt32LE(start);
    if (end + checksumBytes > window.length) return null;
    const checksum = crc32(window.subarray(start, end), this.checksum);
    if (checksum !== window.readUInt32LE(end)) return null;
    const data = window.subarray(start + 4, end);
    this.checksum = checksum;
    this.position += end + checksumBytes - start;
    this.validBytes = this.position;
    this.chunks += 1;
    this.dataBytes += data.length;
    return data;
  }

  private async end(start: number): Promise<void> {
    const trailer = await this.readChecked(trailerBytes);
    const [chunks, dataBytes] = [trailer.readUIntLE(0, 6), trailer.readUIntLE(6, 6)];
    await this.checkChecksum();
    if (chunks !== this.chunks || dataBytes !== this.dataBytes) {
      throw this.damage(start, `it has ${this.chunks} of ${chunks} chunks`);
    }
    const size = await this.try(this.file.size());
    if (size > this.position) throw this.damage(this.position, 'there is data after its end');
  }

  private async readSliced(bytes: number): Promise<Buffer> {
    if (bytes <= sliceBytes) return this.readChecked(bytes);
    const all = Buffer.allocUnsafe(bytes);
    for (let at = 0; at < bytes; at += sliceBytes) {
      all.set(await this.readChecked(Math.min(sliceBytes, bytes - at)), at);
    }
    return all;
  }

  private async readChecked(bytes: number): Promise<Buffer> {
    const data = await this.take(bytes);
    this.checksum = crc32(data, this.checksum);
    return data;
  }

  /** Reads the checksum that follows a part, and compares it with that of all bytes so far. */
  private async checkChecksum(): Promise<void> {
    const { position, validBytes } = this;
    const written = (await this.take(checksumBytes)).readUInt32LE(0);
    if (written !== this.checksum) {
      throw this.damage(position, `the checksum of the part from byte ${validBytes} on is wrong`);
    }
    this.validBytes = this.position;
  }

  private async take(bytes: number): Promise<Buffer> {
    let at = this.position - this.windowStart;
    if (at + bytes > this.window.length) {
      const { position } = this;
      this.window = await this.try(this.file.read(position, Math.max(bytes, sliceBytes)));
      this.windowStart = position;
      at = 0;
    }
    const found = this.window.subarray(at, at + bytes);
    if (found.length < bytes) throw this.damage(this.position + found.length, 'it is incomplete');
    this.position += bytes;
    return found;
  }

  private try<T>(work: Promise<T>): Promise<T> {
    return attempt(`cannot read ${this.path}`, work);
  }

  private damage(offset: number, found: string): StorageError {
    return corrupt(this.path, offset, found, this.advice);
  }

  private unknownFormat(format: number): StorageError {
    return new StorageError(
      'failed',
      `${this.path} has format ${format}, but this version reads only formats 1 to ${formatVersions.withFeatures}. ` +
        'Start the version that wrote the file.',
    );
  }
}
