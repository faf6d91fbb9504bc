/** The items after a position. */
export interface ItemsAfter<Item> {
  /** Oldest first. */
  readonly items: Item[];
  /** Number of items after the position that are no longer stored. */
  readonly dropped: number;
  /** Sequence number of the last item in `items`, where the reader continues. */
  readonly seq: number;
}

/** Stores the latest items for readers with different speeds. A slow reader misses items, and never delays the writer. */
export class Ring<Item> {
  private readonly items: Item[] = [];
  /** Sequence number of the latest item. The first item has 1. */
  lastSeq = 0;

  constructor(private readonly capacity: number) {}

  push(item: Item): void {
    this.items[++this.lastSeq % this.capacity] = item;
  }

  /** Returns at most `limit` items with a higher sequence number than `seq`. */
  after(seq: number, limit: number): ItemsAfter<Item> {
    const from = Math.max(seq, this.lastSeq - this.capacity, 0);
    const to = Math.min(this.lastSeq, from + limit);
    const items: Item[] = [];
    for (let next = from + 1; next <= to; next++) {
      const item = this.items[next % this.capacity];
      if (item !== undefined) items.push(item);
    }
    return { items, dropped: from - seq, seq: to };
  }

  /** Frees the memory. Sequence numbers start again with 1. */
  clear(): void {
    this.items.length = 0;
    this.lastSeq = 0;
  }
}
