import type { Change, StoreWatcher } from '../store/changes.js';

/** The memory of a change besides its key and value, roughly. */
const CHANGE_BYTES = 200;

export interface PastEntry {
  readonly index: number;
  readonly changes: readonly Change[];
}

/** The latest changes of the store. The log cannot serve for this: it holds commands, and not their effects. */
export class History implements StoreWatcher {
  /** Oldest first. The places before `#first` are empty. */
  #entries: (PastEntry | undefined)[] = [];
  #first = 0;
  #bytes = 0;
  /** All changes after this index are kept. null after a snapshot, whose index the store does not know. */
  #floor: number | null = 0;

  constructor(private readonly maxBytes: number) {}

  get bytes(): number {
    return this.#bytes;
  }

  /** The lowest index after which all changes are kept. */
  floor(appliedIndex: number): number {
    return (this.#floor ??= appliedIndex);
  }

  applied(index: number, changes: readonly Change[]): void {
    this.#floor ??= index - 1;
    this.#bytes += sizeOf(changes);
    this.#makeRoom();
    this.#entries.push({ index, changes });
  }

  replaced(): void {
    this.#entries = [];
    this.#first = 0;
    this.#bytes = 0;
    this.#floor = null;
  }

  /** The kept entries after an index. Read them before the next entry is applied. */
  *after(index: number): Generator<PastEntry, void, undefined> {
    for (let place = this.#placeAfter(index); ; place++) {
      const entry = this.#entries[place];
      if (entry === undefined) return;
      yield entry;
    }
  }

  #placeAfter(index: number): number {
    let low = this.#first;
    let high = this.#entries.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#entries[middle]?.index ?? 0) <= index) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Drops whole entries, so that a transaction is never kept in part. */
  #makeRoom(): void {
    while (this.#bytes > this.maxBytes) {
      const oldest = this.#entries[this.#first];
      if (oldest === undefined) break;
      this.#entries[this.#first++] = undefined;
      this.#bytes -= sizeOf(oldest.changes);
      this.#floor = oldest.index;
    }
    if (2 * this.#first <= this.#entries.length) return;
    this.#entries = this.#entries.slice(this.#first);
    this.#first = 0;
  }
}

function sizeOf(changes: readonly Change[]): number {
  let bytes = CHANGE_BYTES * changes.length;
  for (const change of changes) {
    if (change.type === 'lock') bytes += change.name.length + (change.holder?.value.length ?? 0);
    else bytes += change.key.length + (change.type === 'set' ? change.stored.value.length : 0);
  }
  return bytes;
}
