import { u32 } from './format.js';

const lengthBytes = 4;
const blockBytes = 64 * 1024;

/**
 * A queue of copies of a snapshot's chunks. Small chunks share a block, each after its length,
 * because a Buffer of its own would take many times the size of a small record.
 */
export class ChunkQueue implements Iterable<Uint8Array> {
  /** The number of queued chunks. */
  length = 0;
  /** The memory that the queued chunks take. */
  bytes = 0;
  /** The oldest chunks, from `readAt` on. */
  private reading: Buffer = Buffer.alloc(0);
  private readAt = 0;
  private readonly blocks: Buffer[] = [];
  /** The newest chunks, up to `writeAt`. They are copied into a block of their exact size. */
  private readonly writing = Buffer.alloc(blockBytes);
  private writeAt = 0;

  /** The caller may change the chunk afterwards. */
  push(chunk: Uint8Array): void {
    const size = lengthBytes + chunk.length;
    if (this.writeAt + size > blockBytes) this.endBlock();
    if (size > blockBytes) {
      this.blocks.push(Buffer.concat([u32(chunk.length), chunk]));
    } else {
      this.writing.set(chunk, this.writing.writeUInt32LE(chunk.length, this.writeAt));
      this.writeAt += size;
    }
    this.length++;
    this.bytes += size;
  }

  /** Removes the oldest chunk, and returns it. Its bytes never change. */
  shift(): Uint8Array | undefined {
    if (this.readAt === this.reading.length) {
      if (this.blocks.length === 0) this.endBlock();
      const block = this.blocks.shift();
      if (block === undefined) return undefined;
      this.reading = block;
      this.readAt = 0;
    }
    const size = lengthBytes + this.reading.readUInt32LE(this.readAt);
    const chunk = this.reading.subarray(this.readAt + lengthBytes, this.readAt + size);
    this.readAt += size;
    this.length--;
    this.bytes -= size;
    return chunk;
  }

  /** Empties the queue. */
  *[Symbol.iterator](): Generator<Uint8Array> {
    for (let chunk = this.shift(); chunk !== undefined; chunk = this.shift()) yield chunk;
  }

  private endBlock(): void {
    if (this.writeAt > 0) this.blocks.push(Buffer.from(this.writing.subarray(0, this.writeAt)));
    this.writeAt = 0;
  }
}
