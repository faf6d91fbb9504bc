import type { Change, StoreWatcher } from '../store/changes.js';
import { PackedEntries, type PastEntry } from './packed-entries.js';

/** The memory of a change besides its key and value, roughly. */
const CHANGE_BYTES = 200;
/** The history is packed and dropped in about this many blocks. */
const BLOCKS = 256;
/** Streams that read the same block share its objects. */
const MAX_UNPACKED = 4;

/** The latest changes of the store. The log cannot serve for this: it holds commands, and not their effects. */
export class History implements StoreWatcher {
  /** Oldest first. */
  #blocks: { readonly packed: PackedEntries; readonly bytes: number }[] = [];
  readonly #unpacked = new Map<PackedEntries, readonly PastEntry[]>();
  /** The entries after the last block. */
  #latest: PastEntry[] = [];
  #latestBytes = 0;
  #bytes = 0;
  /** All changes after this index are kept. null after a snapshot, whose index the store does not know. */
  #floor: number | null;

  /** @param appliedIndex the changes up to it were made before this history began */
  constructor(
    private readonly maxBytes: number,
    appliedIndex = 0,
  ) {
    this.#floor = appliedIndex;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** The lowest index after which all changes are kept. */
  floor(appliedIndex: number): number {
    return (this.#floor ??= appliedIndex);
  }

  applied(index: number, changes: readonly Change[]): void {
    this.#floor ??= index - 1;
    const bytes = sizeOf(changes);
    if (this.#latestBytes + bytes > this.maxBytes / BLOCKS) this.#packLatest();
    this.#latest.push({ index, changes });
    this.#latestBytes += bytes;
    this.#bytes += bytes;
    this.#makeRoom();
  }

  replaced(): void {
    this.#blocks = [];
    this.#unpacked.clear();
    this.#latest = [];
    this.#latestBytes = 0;
    this.#bytes = 0;
    this.#floor = null;
  }

  /** The kept entries after an index. Read them before the next entry is applied. */
  *after(index: number): Generator<PastEntry, void, undefined> {
    const first = this.#blocks.findLastIndex(({ packed }) => packed.lastIndex <= index) + 1;
    for (const { packed } of this.#blocks.slice(first)) {
      yield* entriesAfter(index, this.#unpack(packed));
    }
    yield* entriesAfter(index, this.#latest);
  }

  #packLatest(): void {
    if (this.#latest.length === 0) return;
    this.#blocks.push({ packed: new PackedEntries(this.#latest), bytes: this.#latestBytes });
    this.#latest = [];
    this.#latestBytes = 0;
  }

  #unpack(packed: PackedEntries): readonly PastEntry[] {
    const entries = this.#unpacked.get(packed) ?? packed.unpack();
    const [oldest = packed] = this.#unpacked.set(packed, entries).keys();
    if (this.#unpacked.size > MAX_UNPACKED) this.#unpacked.delete(oldest);
    return entries;
  }

  /** Drops whole entries, so that a transaction is never kept in part. */
  #makeRoom(): void {
    while (this.#bytes > this.maxBytes) {
      const oldest = this.#blocks.shift();
      if (oldest === undefined) return;
      this.#unpacked.delete(oldest.packed);
      this.#bytes -= oldest.bytes;
      this.#floor = oldest.packed.lastIndex;
    }
  }
}

function entriesAfter(index: number, entries: readonly PastEntry[]): PastEntry[] {
  return entries.slice(entries.findLastIndex((entry) => entry.index <= index) + 1);
}

function sizeOf(changes: readonly Change[]): number {
  let bytes = CHANGE_BYTES * changes.length;
  for (const change of changes) {
    if (change.type === 'lock') bytes += change.name.length + (change.holder?.value.length ?? 0);
    else bytes += change.key.length + (change.type === 'set' ? change.stored.value.length : 0);
  }
  return bytes;
}
