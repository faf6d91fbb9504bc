import { isError } from '../any-error.js';
import { EntryBatch } from '../core/entry-batch.js';
import { MalformedMessageError } from './malformed.js';

/**
 * Terms, indexes and counters have 48 bits, but a value from a peer may use only half of that range: a
 * node that adopts a peer's term must still be able to increase and encode it.
 */
const MAX_NUMBER = 2 ** 47;

/**
 * Reads consecutive values from a buffer. Byte values are views of the buffer, not copies. Every method
 * throws a MalformedMessageError when the buffer ends too early.
 */
export class Reader {
  private readonly buffer: Buffer;
  private offset = 0;

  constructor(bytes: Uint8Array) {
    this.buffer = Buffer.isBuffer(bytes)
      ? bytes
      : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  get isAtEnd(): boolean {
    return this.offset === this.buffer.length;
  }

  u8(): number {
    return this.buffer.readUInt8(this.take(1));
  }

  u32(): number {
    return this.buffer.readUInt32LE(this.take(4));
  }

  u48(): number {
    const value = this.buffer.readUIntLE(this.take(6), 6);
    if (value > MAX_NUMBER) throw new MalformedMessageError(`number ${value} is out of range`);
    return value;
  }

  bytes(length: number): Buffer {
    const start = this.take(length);
    return this.buffer.subarray(start, start + length);
  }

  /** UTF-8 of this many bytes. */
  text(length: number): string {
    const start = this.take(length);
    return this.buffer.toString('utf8', start, start + length);
  }

  /** All remaining bytes. */
  rest(): Buffer {
    return this.bytes(this.buffer.length - this.offset);
  }

  entries(count: number): EntryBatch {
    try {
      const run = EntryBatch.read(this.buffer.subarray(this.offset), count);
      this.offset += run.bytes.length;
      return run;
    } catch (error) {
      if (!(isError(error) && error.name === 'RangeError')) throw error;
      throw new MalformedMessageError(error.message, error);
    }
  }

  /** Advances by `bytes` and returns the offset before them. */
  private take(bytes: number): number {
    const start = this.offset;
    const left = this.buffer.length - start;
    if (bytes > left) {
      throw new MalformedMessageError(`truncated: needs ${bytes} more bytes, has ${left}`);
    }
    this.offset += bytes;
    return start;
  }
}
