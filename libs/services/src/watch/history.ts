import {
  type KvStateMachine,
  type StoreChange,
  PackedEntries,
  type PastEntry,
  type StoreWatcher,
} from '@quorate/kv';
import { sizeOfAll } from './stream-memory.js';

/** The history is packed and dropped in about this many blocks. */
const BLOCKS = 256;

/** The latest changes of the store. The log cannot serve for this: it holds commands, and not their effects. */
export class History implements StoreWatcher {
  /** Oldest first. */
  #blocks: { readonly packed: PackedEntries; readonly bytes: number }[] = [];
  /** The entries after the last block. */
  #latest: PastEntry[] = [];
  #latestBytes = 0;
  #bytes = 0;
  /** All changes after this index were recorded. null after a snapshot, whose index the store does not know. */
  #start: number | null = 0;
  #lastDropped = 0;

  /** @param store has applied nothing yet, so the history also has the entries that a node replays while it opens */
  constructor(
    store: Pick<KvStateMachine, 'watch'>,
    private readonly maxBytes: number,
  ) {
    store.watch(this);
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** The lowest index after which all changes are kept. */
  floor(appliedIndex: number): number {
    return Math.max((this.#start ??= appliedIndex), this.#lastDropped);
  }

  /** Sets the index of the snapshot that the store has restored, or 0 without one. */
  startAt(snapshotIndex: number): void {
    this.#start = snapshotIndex;
  }

  applied(index: number, changes: readonly StoreChange[]): void {
    this.#start ??= index - 1;
    const bytes = sizeOfAll(changes);
    if (this.#latestBytes + bytes > this.maxBytes / BLOCKS) this.#packLatest();
    this.#latest.push({ index, changes });
    this.#latestBytes += bytes;
    this.#bytes += bytes;
    this.#makeRoom();
  }

  replaced(): void {
    this.#blocks = [];
    this.#latest = [];
    this.#latestBytes = 0;
    this.#bytes = 0;
    this.#start = null;
  }

  /** The kept entries after an index. Read them before the next entry is applied. */
  *after(index: number): Generator<PastEntry, void, undefined> {
    const first = this.#blocks.findLastIndex(({ packed }) => packed.lastIndex <= index) + 1;
    for (const { packed } of this.#blocks.slice(first)) {
      yield* entriesAfter(index, packed.unpack());
    }
    yield* entriesAfter(index, this.#latest);
  }

  #packLatest(): void {
    if (this.#latest.length === 0) return;
    this.#blocks.push({ packed: new PackedEntries(this.#latest), bytes: this.#latestBytes });
    this.#latest = [];
    this.#latestBytes = 0;
  }

  /** Drops whole entries, so that a transaction is never kept in part. */
  #makeRoom(): void {
    while (this.#bytes > this.maxBytes) {
      const oldest = this.#blocks.shift();
      if (oldest === undefined) return;
      this.#bytes -= oldest.bytes;
      this.#lastDropped = oldest.packed.lastIndex;
    }
  }
}

function entriesAfter(index: number, entries: readonly PastEntry[]): PastEntry[] {
  return entries.slice(entries.findLastIndex((entry) => entry.index <= index) + 1);
}
