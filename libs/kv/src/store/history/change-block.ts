import type { KeyChange, Lifetime } from '@quorate/contract';
import {
  compareWithKey,
  HEADER_BYTES,
  readKey,
  readOrigin,
  recordEnd,
  type RecordPlace,
  type SortKey,
  valueStart,
  writeRecord,
} from '../memory/key-record.js';
import { toStored } from '../stored-bytes.js';
import type { StoredValue } from '../stored-keys.js';

// A change in memory: index u48, position u32, time u48, given TTL or lease u48, type u8, kind of
// lifetime u8, and then the key's former record, as in memory/key-record.ts. The time 0 means none.
// A record with the version 0 has only the key. No file or message has this format.

const CHANGE_BYTES = 24;
const types = ['create', 'overwrite', 'remove', 'expire'] as const;
const [WITH_TTL, WITH_LEASE] = [1, 2];
const noOrigin = { index: 0, createdIndex: 0, version: 0 };

/** Identifies a change in the same way on every node. */
export interface ChangePlace {
  readonly index: number;
  /** The number of earlier changes in the same entry. */
  readonly position: number;
}

/** A change without its key and value. Its lifetime is the one that it gave the key. */
export type ChangeHead = ChangePlace & Lifetime & Pick<KeyChange, 'time' | 'type'>;

export type PastChange = ChangeHead & { readonly key: string; readonly former: StoredValue | null };

/** The key's record before the change, or only the key if there is no value to keep. */
export type Former = RecordPlace | SortKey;

export function changeBytes(former: Former): number {
  if (typeof former === 'string') return CHANGE_BYTES + HEADER_BYTES + former.length;
  return CHANGE_BYTES + recordEnd(former.buffer, former.at) - former.at;
}

/** Consecutive changes in one buffer, outside of the JavaScript heap. `at` is a change's offset. */
export class ChangeBlock {
  lastIndex = 0;
  #end = 0;

  constructor(readonly buffer: Buffer) {}

  get freeBytes(): number {
    return this.buffer.length - this.#end;
  }

  append({ index, position, time, type, ttlMs, lease }: ChangeHead, former: Former): void {
    const { buffer } = this;
    const at = this.#end;
    buffer.writeUIntLE(index, at, 6);
    buffer.writeUInt32LE(position, at + 6);
    buffer.writeUIntLE(time ?? 0, at + 10, 6);
    buffer.writeUIntLE(lease ?? ttlMs ?? 0, at + 16, 6);
    buffer[at + 22] = types.indexOf(type);
    buffer[at + 23] = lease === undefined ? (ttlMs === undefined ? 0 : WITH_TTL) : WITH_LEASE;
    const record = at + CHANGE_BYTES;
    if (typeof former === 'string') writeRecord(buffer, record, former, '', noOrigin);
    else former.buffer.copy(buffer, record, former.at, recordEnd(former.buffer, former.at));
    this.#end += changeBytes(former);
    this.lastIndex = index;
  }

  newestFirst(): number[] {
    const offsets = [];
    for (let at = 0; at < this.#end; at = recordEnd(this.buffer, at + CHANGE_BYTES)) {
      offsets.push(at);
    }
    return offsets.reverse();
  }

  placeAt(at: number): ChangePlace {
    return { index: this.buffer.readUIntLE(at, 6), position: this.buffer.readUInt32LE(at + 6) };
  }

  /** The size of the change without its value. */
  headBytesAt(at: number): number {
    return valueStart(this.buffer, at + CHANGE_BYTES) - at;
  }

  /** Whether the change's key is at least `first`, and below `end`. */
  hasKeyIn(at: number, first: SortKey, end: SortKey): boolean {
    const record = at + CHANGE_BYTES;
    const { buffer } = this;
    return compareWithKey(buffer, record, first) >= 0 && compareWithKey(buffer, record, end) < 0;
  }

  /** Copies the value, because the buffer is used again for later changes. */
  changeAt(at: number): PastChange {
    const { buffer } = this;
    const record = at + CHANGE_BYTES;
    const origin = readOrigin(buffer, record);
    const bytes = buffer.subarray(valueStart(buffer, record), recordEnd(buffer, record));
    const given = buffer.readUIntLE(at + 16, 6);
    return {
      index: buffer.readUIntLE(at, 6),
      position: buffer.readUInt32LE(at + 6),
      time: buffer.readUIntLE(at + 10, 6) || null,
      type: types[buffer.readUInt8(at + 22) as 0 | 1 | 2 | 3],
      key: readKey(buffer, record),
      former: origin.version === 0 ? null : { value: toStored(bytes), ...origin },
      ttlMs: buffer[at + 23] === WITH_TTL ? given : undefined,
      lease: buffer[at + 23] === WITH_LEASE ? given : undefined,
    };
  }
}
