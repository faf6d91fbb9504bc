import sortedBTree from 'sorted-btree';
import { type Address, type BufferView, offsetOf } from './buffer-table.js';
import { compareWithKey, readSortKey, type SortKey } from './key-record.js';

const MAX_PAGE_KEYS = 128;
const HASHES = 1024;

/**
 * The address of a record times `HASHES`, plus a hash of its key. Records are spread over the memory, so reading one is
 * slow. With the hash, a search usually reads only the right one.
 */
type Pointer = number;

const pointerTo = (address: Address, key: SortKey): Pointer => address * HASHES + hashOf(key);
const addressIn = (pointer: Pointer): Address => Math.floor(pointer / HASHES);

/** FNV-1a. If keys have equal hashes, a search reads at most the records of one page. */
function hashOf(key: SortKey): number {
  let hash = 0x811c9dc5 | 0;
  for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193);
  return hash & (HASHES - 1);
}

/** Neighbouring keys. An array of numbers is one object for the garbage collector. */
interface Page {
  /** No key of the page is lower, and all keys of earlier pages are. The first page has '', and always exists. */
  readonly start: SortKey;
  readonly pointers: Pointer[];
  /** The number of clones before this page was made. Later clones share it. */
  readonly generation: number;
}

const firstPage: Page = { start: '', pointers: [], generation: -1 };

/** The addresses of all records, in the order of their keys. */
export class KeyIndex {
  #generation = 0;

  constructor(
    private readonly buffers: BufferView,
    private readonly pages = new sortedBTree.default<SortKey, Page>([['', firstPage]], (a, b) =>
      a < b ? -1 : Number(a !== b),
    ),
    public size = 0,
  ) {}

  /** Takes constant time. The clone is only for reading. */
  clone(buffers: BufferView): KeyIndex {
    this.#generation++;
    return new KeyIndex(buffers, this.pages.clone(), this.size);
  }

  get(key: SortKey): Address | undefined {
    const page = this.#pageOf(key);
    const at = this.#positionOf(page, key);
    return at === -1 ? undefined : addressIn(page.pointers[at] ?? NaN);
  }

  *from(first: SortKey): Generator<Address, void, undefined> {
    const found = this.#pageOf(first);
    for (const page of this.pages.values(found.start)) {
      yield* page.pointers.slice(page === found ? this.#countBelow(page, first) : 0).map(addressIn);
    }
  }

  /** In descending order. */
  *below(end: SortKey): Generator<Address, void, undefined> {
    const found = this.#pageOf(end);
    for (const [, page] of this.pages.entriesReversed(found.start)) {
      const length = page === found ? this.#countBelow(page, end) : undefined;
      yield* page.pointers.slice(0, length).map(addressIn).toReversed();
    }
  }

  /** The number of keys from `first` on and below `end`. It reads records only in the first and the last page. */
  count(first: SortKey, end: SortKey): number {
    if (first >= end) return 0;
    const [low, high] = [this.#pageOf(first), this.#pageOf(end)];
    let count = this.#countBelow(high, end) - this.#countBelow(low, first);
    this.pages.forRange(low.start, high.start, false, (_, page) => {
      count += page.pointers.length;
    });
    return count;
  }

  /** Returns the former address of the key. The record at the new address may be written afterwards. */
  set(key: SortKey, address: Address): Address | undefined {
    const page = this.#writablePageOf(key);
    const pointer = pointerTo(address, key);
    const at = this.#positionOf(page, key);
    if (at !== -1) {
      const former = addressIn(page.pointers[at] ?? NaN);
      page.pointers[at] = pointer;
      return former;
    }
    if (page.pointers.length === MAX_PAGE_KEYS) {
      this.#split(page);
      return this.set(key, address);
    }
    page.pointers.splice(this.#countBelow(page, key), 0, pointer);
    this.size++;
    return undefined;
  }

  /** Adds written records without a search. Their keys must ascend, and follow all present keys. */
  append(addresses: readonly Address[]): void {
    let { pointers } = this.#writablePageOf(this.pages.maxKey() ?? '');
    for (const address of addresses) {
      const key = this.#keyAt(address);
      // Half full, as after a split, so that the next writes do not split every page.
      if (pointers.length >= MAX_PAGE_KEYS / 2) ({ pointers } = this.#setPage(key, []));
      pointers.push(pointerTo(address, key));
    }
    this.size += addresses.length;
  }

  /** Returns the former address of the key. */
  delete(key: SortKey): Address | undefined {
    const page = this.#writablePageOf(key);
    const at = this.#positionOf(page, key);
    if (at === -1) return undefined;
    const [pointer = NaN] = page.pointers.splice(at, 1);
    this.size--;
    if (page.pointers.length <= MAX_PAGE_KEYS / 8) this.#joinWithPrevious(page);
    return addressIn(pointer);
  }

  #pageOf(key: SortKey): Page {
    return this.pages.getPairOrNextLower(key)?.[1] ?? firstPage;
  }

  #writablePageOf(key: SortKey): Page {
    const page = this.#pageOf(key);
    return page.generation === this.#generation
      ? page
      : this.#setPage(page.start, [...page.pointers]);
  }

  /** -1 if the key does not exist. */
  #positionOf({ pointers }: Page, key: SortKey): number {
    const hash = hashOf(key);
    for (let at = 0; at < pointers.length; at++) {
      const pointer = pointers[at] ?? NaN;
      if ((pointer & (HASHES - 1)) === hash && this.#compare(pointer, key) === 0) return at;
    }
    return -1;
  }

  #countBelow({ pointers }: Page, key: SortKey): number {
    let low = 0;
    let high = pointers.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#compare(pointers[middle] ?? NaN, key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #compare(pointer: Pointer, key: SortKey): number {
    const address = addressIn(pointer);
    return compareWithKey(this.buffers.at(address), offsetOf(address), key);
  }

  #keyAt(address: Address): SortKey {
    return readSortKey(this.buffers.at(address), offsetOf(address));
  }

  #split({ start, pointers }: Page): void {
    const half = MAX_PAGE_KEYS / 2;
    const middle = addressIn(pointers[half] ?? NaN);
    this.#setPage(start, pointers.slice(0, half));
    this.#setPage(this.#keyAt(middle), pointers.slice(half));
  }

  #joinWithPrevious({ start, pointers }: Page): void {
    const previous = this.pages.nextLowerPair(start)?.[1];
    if (previous === undefined || previous.pointers.length + pointers.length > MAX_PAGE_KEYS) {
      return;
    }
    this.#setPage(previous.start, previous.pointers.concat(pointers));
    this.pages.delete(start);
  }

  #setPage(start: SortKey, pointers: Pointer[]): Page {
    const page = { start, pointers, generation: this.#generation };
    this.pages.set(start, page);
    return page;
  }
}
