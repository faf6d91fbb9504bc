import { type StoredBytes, writeStored } from '../stored-bytes.js';

// A key with its value, in memory and in a snapshot: length of the key u16, length of the value u32, index u48,
// index of the creation u48, version of the key u48, key in UTF-8, value. Integers are little-endian.
// In each function, `at` is the start of the record in `buffer`.

export const HEADER_BYTES = 24;

export interface Origin {
  /** Index of the entry that wrote the value. */
  readonly index: number;
  /** Index of the entry that created the key. */
  readonly createdIndex: number;
  /** Number of writes since the key was created, that one included. */
  readonly version: number;
}

/** A record in the store's own memory. It is valid until the next write. */
export interface RecordPlace {
  readonly buffer: Buffer;
  readonly at: number;
}

/** A key with one character for each of its UTF-8 bytes, so that `<` gives the order of the bytes. */
export type SortKey = string;

export function sortKeyOf(key: string): SortKey {
  return /[\u0080-\uffff]/.test(key) ? Buffer.from(key).toString('latin1') : key;
}

export function writeRecord(
  buffer: Buffer,
  at: number,
  key: SortKey,
  value: StoredBytes,
  origin: Origin,
): void {
  buffer.writeUInt16LE(key.length, at);
  buffer.writeUInt32LE(value.length, at + 2);
  buffer.writeUIntLE(origin.index, at + 6, 6);
  buffer.writeUIntLE(origin.createdIndex, at + 12, 6);
  buffer.writeUIntLE(origin.version, at + 18, 6);
  writeStored(buffer, at + HEADER_BYTES, key);
  writeStored(buffer, at + HEADER_BYTES + key.length, value);
}

export function valueStart(buffer: Buffer, at: number): number {
  return at + HEADER_BYTES + buffer.readUInt16LE(at);
}

export function recordEnd(buffer: Buffer, at: number): number {
  return valueStart(buffer, at) + buffer.readUInt32LE(at + 2);
}

export function readKey(buffer: Buffer, at: number): string {
  return buffer.toString('utf8', at + HEADER_BYTES, valueStart(buffer, at));
}

export function readSortKey(buffer: Buffer, at: number): SortKey {
  return buffer.toString('latin1', at + HEADER_BYTES, valueStart(buffer, at));
}

export function readOrigin(buffer: Buffer, at: number): Origin {
  return {
    index: buffer.readUIntLE(at + 6, 6),
    createdIndex: buffer.readUIntLE(at + 12, 6),
    version: buffer.readUIntLE(at + 18, 6),
  };
}

/** Negative if the record comes before the key, and 0 if it has this key. */
export function compareWithKey(buffer: Buffer, at: number, key: SortKey): number {
  const length = buffer.readUInt16LE(at);
  const shared = Math.min(length, key.length);
  for (let i = 0; i < shared; i++) {
    const difference = (buffer[at + HEADER_BYTES + i] ?? 0) - key.charCodeAt(i);
    if (difference !== 0) return difference;
  }
  return length - key.length;
}
