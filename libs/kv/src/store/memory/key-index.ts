import sortedBTree from 'sorted-btree';
import { type Address, type BufferView, offsetOf } from './buffer-table.js';
import { compareWithKey, readSortKey, type SortKey } from './key-record.js';

const MAX_PAGE_KEYS = 256;

/** Neighbouring keys. An array of numbers is one object for the garbage collector. */
interface Page {
  /** No key of the page is lower, and all keys of earlier pages are. The first page has '', and always exists. */
  readonly start: SortKey;
  readonly addresses: Address[];
  /** The number of clones before this page was made. Later clones share it. */
  readonly generation: number;
}

const firstPage: Page = { start: '', addresses: [], generation: -1 };

/** Where a key is, or where it belongs. Valid until the index changes. */
export interface Position {
  readonly page: Page;
  readonly at: number;
  /** undefined if the key does not exist. */
  readonly address: Address | undefined;
}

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

  find(key: SortKey): Position {
    const page = this.pages.getPairOrNextLower(key)?.[1] ?? firstPage;
    let low = 0;
    let high = page.addresses.length;
    while (low < high) {
      const at = (low + high) >>> 1;
      const address = page.addresses[at] ?? NaN;
      const order = compareWithKey(this.buffers.at(address), offsetOf(address), key);
      if (order === 0) return { page, at, address };
      if (order < 0) low = at + 1;
      else high = at;
    }
    return { page, at: low, address: undefined };
  }

  *from(first: SortKey): Generator<Address, void, undefined> {
    const { page: firstFound, at } = this.find(first);
    for (const page of this.pages.values(firstFound.start)) {
      yield* page === firstFound ? page.addresses.slice(at) : page.addresses;
    }
  }

  set(position: Position, address: Address): void {
    const addresses = this.#writable(position.page);
    if (position.address !== undefined) {
      addresses[position.at] = address;
      return;
    }
    addresses.splice(position.at, 0, address);
    this.size++;
    if (addresses.length <= MAX_PAGE_KEYS) return;
    const half = MAX_PAGE_KEYS / 2;
    const middle = addresses[half] ?? NaN;
    this.#setPage(position.page.start, addresses.slice(0, half));
    this.#setPage(readSortKey(this.buffers.at(middle), offsetOf(middle)), addresses.slice(half));
  }

  /** The key must exist. */
  delete({ page, at }: Position): void {
    const addresses = this.#writable(page);
    addresses.splice(at, 1);
    this.size--;
    if (addresses.length > MAX_PAGE_KEYS / 8) return;
    const before = this.pages.nextLowerPair(page.start)?.[1];
    if (before === undefined || before.addresses.length + addresses.length > MAX_PAGE_KEYS) return;
    this.#setPage(before.start, before.addresses.concat(addresses));
    this.pages.delete(page.start);
  }

  #writable({ start, addresses, generation }: Page): Address[] {
    return generation === this.#generation ? addresses : this.#setPage(start, [...addresses]);
  }

  #setPage(start: SortKey, addresses: Address[]): Address[] {
    this.pages.set(start, { start, addresses, generation: this.#generation });
    return addresses;
  }
}
