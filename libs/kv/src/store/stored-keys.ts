import type { Selection } from '@quorate/contract';
import { Allocator, MAX_SLOT_BYTES } from './memory/allocator.js';
import { type Address, BufferTable, type BufferView, offsetOf } from './memory/buffer-table.js';
import { KeyIndex } from './memory/key-index.js';
import {
  HEADER_BYTES,
  type Origin,
  readKey,
  readOrigin,
  readSortKey,
  recordEnd,
  type RecordPlace,
  sortKeyOf,
  valueStart,
  writeRecord,
} from './memory/key-record.js';
import { membersOf, SelectionIndex } from './selection-index.js';
import { type StoredBytes, toStored } from './stored-bytes.js';

/** A value with its origin. Later writes do not change it. */
export interface StoredValue extends Origin {
  readonly value: StoredBytes;
}

export type StoredEntry = readonly [key: string, stored: StoredValue];

export interface StoredKey extends StoredValue {
  readonly key: string;
}

/** A key before a write or removal. */
export interface FormerKey {
  readonly key: string;
  /** undefined if it did not exist. */
  readonly stored: StoredValue | undefined;
}

/** UTF-8 never has the byte 0xff, so all keys are below that byte. */
const sortKeyOfEnd = (end: string | null) => (end === null ? '\xff' : sortKeyOf(end));

/** Reads keys, in the order of their UTF-8 bytes. To iterate across later writes, use a clone. */
export class KeysView {
  constructor(
    protected readonly buffers: BufferView,
    protected readonly index: KeyIndex,
  ) {}

  get size(): number {
    return this.index.size;
  }

  get(key: string): StoredValue | undefined {
    const address = this.index.get(sortKeyOf(key));
    return address === undefined ? undefined : this.storedAt(address);
  }

  *keys(first = ''): Generator<string, void, undefined> {
    for (const address of this.index.from(sortKeyOf(first))) {
      yield readKey(this.buffers.at(address), offsetOf(address));
    }
  }

  *entries(first = ''): Generator<StoredEntry, void, undefined> {
    for (const address of this.index.from(sortKeyOf(first))) {
      yield [readKey(this.buffers.at(address), offsetOf(address)), this.storedAt(address)];
    }
  }

  /** In descending order. With the end null, it starts at the last key. */
  *entriesBelow(end: string | null): Generator<StoredEntry, void, undefined> {
    for (const address of this.index.below(sortKeyOfEnd(end))) {
      yield [readKey(this.buffers.at(address), offsetOf(address)), this.storedAt(address)];
    }
  }

  /** The number of keys from `first` on and below `end`. */
  count(first: string, end: string | null): number {
    return this.index.count(sortKeyOf(first), sortKeyOfEnd(end));
  }

  /** Each key with the bytes of key and value together. It copies no value. */
  *sizes(first = ''): Generator<readonly [key: string, bytes: number], void, undefined> {
    for (const address of this.index.from(sortKeyOf(first))) {
      const buffer = this.buffers.at(address);
      const at = offsetOf(address);
      yield [readKey(buffer, at), recordEnd(buffer, at) - at - HEADER_BYTES];
    }
  }

  /** The records as a snapshot has them. They are the store's own memory, so copy each in the same turn. */
  *records(): Generator<Buffer, void, undefined> {
    for (const address of this.index.from('')) {
      const buffer = this.buffers.at(address);
      yield buffer.subarray(offsetOf(address), recordEnd(buffer, offsetOf(address)));
    }
  }

  recordOf(key: string): RecordPlace | undefined {
    return this.placeOf(this.index.get(sortKeyOf(key)));
  }

  protected placeOf(address: Address | undefined): RecordPlace | undefined {
    if (address === undefined) return undefined;
    return { buffer: this.buffers.at(address), at: offsetOf(address) };
  }

  protected storedAt(address: Address): StoredValue {
    const buffer = this.buffers.at(address);
    const at = offsetOf(address);
    const end = recordEnd(buffer, at);
    const bytes = buffer.subarray(valueStart(buffer, at), end);
    const { index, createdIndex, version } = readOrigin(buffer, at);
    // A slot is used again for another record, so its value is copied.
    return {
      value: end - at > MAX_SLOT_BYTES ? bytes : toStored(bytes),
      index,
      createdIndex,
      version,
    };
  }
}

/** The keys at one moment. Later writes do not change them. */
export class KeysClone extends KeysView {
  /** Lets the store use its free memory again. The clone cannot be read afterwards. */
  close(): void {
    this.buffers.close();
  }
}

/** All keys and values. They are outside of the JavaScript heap, so that garbage collection stays short. */
export class StoredKeys extends KeysView {
  readonly #table: BufferTable;
  readonly #allocator: Allocator;
  readonly #listeners = new SelectionIndex<(former: FormerKey) => void>();
  #bytes = 0;
  #changes = 0;

  constructor() {
    const table = new BufferTable();
    super(table, new KeyIndex(table));
    this.#table = table;
    this.#allocator = new Allocator(table, (address) => {
      this.index.set(readSortKey(table.at(address), offsetOf(address)), address);
    });
  }

  /** The size of all keys in UTF-8 and all values. It is the same on every node. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The memory that holds them, with its free room. It differs between nodes. */
  get allocatedBytes(): number {
    return this.#table.bytes;
  }

  /** Takes constant time, but keeps every key that is changed later in memory until it is closed. */
  clone(): KeysClone {
    const buffers = this.#table.view();
    return new KeysClone(buffers, this.index.clone(buffers));
  }

  /** Can be continued after writes. It yields each key as it is at that moment. */
  override *entries(first = ''): Generator<StoredEntry, void, undefined> {
    let entries = super.entries(first);
    for (let next = entries.next(); next.done !== true; next = entries.next()) {
      const changes = this.#changes;
      yield next.value;
      if (this.#changes !== changes) entries = super.entries(`${next.value[0]}\0`);
    }
  }

  /**
   * Calls the listener at least once before each change of a selected key. It must not write.
   * @returns a function that removes the listener. It is not called afterwards, not even for the present change.
   */
  beforeChange(selection: Selection, listener: (former: FormerKey) => void): () => void {
    return this.#listeners.add(listener, selection);
  }

  /**
   * Stores a copy of the value of the entry at `index`.
   * @param onWrite gets the key's former record, which saves the caller a second lookup
   */
  write(
    key: string,
    value: StoredBytes,
    index: number,
    onWrite?: (former: RecordPlace | undefined) => void,
  ): StoredValue {
    this.#announce(key);
    const sortKey = sortKeyOf(key);
    const address = this.#allocate(HEADER_BYTES + sortKey.length + value.length);
    const old = this.index.set(sortKey, address);
    const former = this.placeOf(old);
    onWrite?.(former);
    const before = former && readOrigin(former.buffer, former.at);
    writeRecord(this.buffers.at(address), offsetOf(address), sortKey, value, {
      index,
      createdIndex: before?.createdIndex ?? index,
      version: (before?.version ?? 0) + 1,
    });
    const stored = this.storedAt(address);
    if (old !== undefined) this.#free(old);
    return stored;
  }

  /** Stores copies of another store's `records()`. Their keys must ascend, and follow all present keys. */
  load(records: Iterable<Buffer>): void {
    const addresses = Array.from(records, (record) => {
      const address = this.#allocate(record.length);
      this.buffers.at(address).set(record, offsetOf(address));
      return address;
    });
    this.index.append(addresses);
  }

  /** Returns whether the key existed. */
  delete(key: string): boolean {
    this.#announce(key);
    const old = this.index.delete(sortKeyOf(key));
    if (old !== undefined) this.#free(old);
    return old !== undefined;
  }

  #announce(key: string): void {
    this.#changes++;
    const { members } = this.#listeners;
    if (members.size === 0) return;
    const groups = this.#listeners.groupsOf({ key });
    if (groups.length === 0) return;
    const former = { key, stored: this.get(key) };
    for (const group of groups) {
      for (const listener of membersOf(group)) if (members.has(listener)) listener(former);
    }
  }

  #allocate(recordBytes: number): Address {
    this.#bytes += recordBytes - HEADER_BYTES;
    return this.#allocator.allocate(recordBytes);
  }

  /** May move other records, so it is the last step of a change. */
  #free(address: Address): void {
    const recordBytes = recordEnd(this.buffers.at(address), offsetOf(address)) - offsetOf(address);
    this.#bytes -= recordBytes - HEADER_BYTES;
    this.#allocator.free(address, recordBytes);
  }
}
