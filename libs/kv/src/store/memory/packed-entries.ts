import type { StoreChange } from '../changes.js';
import { MAX_SLOT_BYTES } from './allocator.js';
import {
  HEADER_BYTES,
  readKey,
  readOrigin,
  recordEnd,
  sortKeyOf,
  valueStart,
  writeRecord,
} from './key-record.js';
import { toStored } from '../stored-bytes.js';

export interface PastEntry {
  readonly index: number;
  readonly changes: readonly StoreChange[];
}

/**
 * Entries whose written values are in one buffer. As objects, they would live just long enough to fill the old
 * generation of the heap with garbage.
 */
export class PackedEntries {
  /** The index of each change's entry. */
  readonly #indexes: number[] = [];
  /** Each change, or the offset of its record. */
  readonly #changes: (StoreChange | number)[] = [];
  readonly #records: Buffer;

  constructor(entries: readonly PastEntry[]) {
    const writes = [];
    let bytes = 0;
    for (const { index, changes } of entries) {
      for (const change of changes) {
        this.#indexes.push(index);
        // A large value shares its memory with the store, so it is not copied.
        if (change.type !== 'set' || change.stored.value.length > MAX_SLOT_BYTES) {
          this.#changes.push(change);
          continue;
        }
        const key = sortKeyOf(change.key);
        writes.push({ at: bytes, key, stored: change.stored });
        this.#changes.push(bytes);
        bytes += HEADER_BYTES + key.length + change.stored.value.length;
      }
    }
    this.#records = Buffer.alloc(bytes);
    for (const { at, key, stored } of writes) {
      writeRecord(this.#records, at, key, stored.value, stored);
    }
  }

  get lastIndex(): number {
    return this.#indexes.at(-1) ?? 0;
  }

  unpack(): PastEntry[] {
    const entries: { index: number; changes: StoreChange[] }[] = [];
    for (const [position, change] of this.#changes.entries()) {
      const index = this.#indexes[position] ?? 0;
      if (entries.at(-1)?.index !== index) entries.push({ index, changes: [] });
      entries
        .at(-1)
        ?.changes.push(typeof change === 'number' ? writeAt(this.#records, change) : change);
    }
    return entries;
  }
}

function writeAt(records: Buffer, at: number): StoreChange {
  const value = toStored(records.subarray(valueStart(records, at), recordEnd(records, at)));
  return { type: 'set', key: readKey(records, at), stored: { value, ...readOrigin(records, at) } };
}
