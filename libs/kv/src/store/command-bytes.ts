import { CannotApplyError } from '@quorate/raft';
import { isUtf8 } from '../platform.js';

// The fields of binary commands. Integers are little-endian. A `CommandWriter` throws a RangeError for all that a
// `CommandReader` would refuse, so that the log gets nothing that would stop the nodes.

/** A command in the log that this program cannot decode. A newer version may be able to. */
export class KvCommandError extends CannotApplyError {
  constructor(message: string) {
    super(message);
    this.name = 'KvCommandError';
  }
}

export class CommandWriter {
  #buffer: Buffer;
  #at = 0;

  /** @param expectedBytes only saves copies */
  constructor(expectedBytes: number) {
    this.#buffer = Buffer.allocUnsafe(expectedBytes);
  }

  get written(): Uint8Array {
    return this.#buffer.subarray(0, this.#at);
  }

  u8(value: number): void {
    this.#at = this.#room(1).writeUInt8(value, this.#at);
  }

  u16(value: number): void {
    this.#at = this.#room(2).writeUInt16LE(value, this.#at);
  }

  /** A u48, which is 0 for none. */
  positive(value: number | undefined): void {
    if (value !== undefined && !(Number.isInteger(value) && value > 0)) {
      throw new RangeError(`${value} is not a positive integer`);
    }
    this.#at = this.#room(6).writeUIntLE(value ?? 0, this.#at, 6);
  }

  /** A double. */
  integer(value: number): void {
    if (!Number.isSafeInteger(value)) throw new RangeError(`${value} is not a safe integer`);
    // The sum turns -0 into 0, as JSON does.
    this.#at = this.#room(8).writeDoubleLE(value + 0, this.#at);
  }

  /** The length u16, and UTF-8. */
  text(text: string): void {
    const length = Buffer.byteLength(text);
    this.u16(length);
    this.#at += this.#room(length).write(text, this.#at);
  }

  /** The length u32, and the bytes. */
  bytes(bytes: Uint8Array): void {
    this.#at = this.#room(4 + bytes.length).writeUInt32LE(bytes.length, this.#at);
    this.#buffer.set(bytes, this.#at);
    this.#at += bytes.length;
  }

  #room(bytes: number): Buffer {
    if (this.#at + bytes > this.#buffer.length) {
      const larger = Buffer.allocUnsafe(2 * this.#at + bytes);
      this.#buffer.copy(larger, 0, 0, this.#at);
      this.#buffer = larger;
    }
    return this.#buffer;
  }
}

/** Each method throws a KvCommandError for invalid bytes. Values are views of the command, not copies. */
export class CommandReader {
  readonly #buffer: Buffer;
  #at = 0;

  constructor(data: Uint8Array) {
    this.#buffer = Buffer.isBuffer(data)
      ? data
      : Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  }

  u8(): number {
    return this.#buffer.readUInt8(this.#take(1));
  }

  u16(): number {
    return this.#buffer.readUInt16LE(this.#take(2));
  }

  u48(): number {
    return this.#buffer.readUIntLE(this.#take(6), 6);
  }

  positive(): number {
    return this.u48() || this.invalid();
  }

  integer(): number {
    const value = this.#buffer.readDoubleLE(this.#take(8));
    return Number.isSafeInteger(value) ? value : this.invalid();
  }

  /** A u8 that is the position of one of these. */
  oneOf<T>(choices: readonly T[]): T {
    return choices[this.u8()] ?? this.invalid();
  }

  text(length = this.u16()): string {
    const start = this.#take(length);
    const text = this.#buffer.toString('utf8', start, this.#at);
    // Invalid bytes become U+FFFD, so only a text with this character needs the slower check.
    if (text.includes('\ufffd') && !isUtf8(this.#buffer.subarray(start, this.#at))) {
      throw new KvCommandError('a command whose key is not valid UTF-8');
    }
    return text;
  }

  bytes(length = this.#buffer.readUInt32LE(this.#take(4))): Buffer {
    return this.#buffer.subarray(this.#take(length), this.#at);
  }

  rest(): Buffer {
    return this.bytes(this.#buffer.length - this.#at);
  }

  end(): void {
    if (this.#at < this.#buffer.length) this.invalid();
  }

  invalid(): never {
    throw new KvCommandError(`a command of version ${this.#buffer[0]} with an unknown form`);
  }

  /** Returns where these bytes begin. */
  #take(bytes: number): number {
    const start = this.#at;
    if (start + bytes > this.#buffer.length) throw new KvCommandError('an incomplete command');
    this.#at += bytes;
    return start;
  }
}
