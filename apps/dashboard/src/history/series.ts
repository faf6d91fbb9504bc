/** A value with its page time, ms. */
export interface Timed {
  readonly t: number;
}

/** Subtract this from a time to get one just before it, ms. */
export const instantMs = 0.001;

/** Merges `item` into `kept`, the item before it; null if `item` must be kept. */
export type Thin<T> = (kept: T, item: T, newest: T) => T | null;

/** Items in the order of time. Limited: removes what `thin` allows, else the oldest. */
export class Series<T extends Timed> {
  #items: T[] = [];
  #dropped = 0;
  #clearAbove: number;

  /** @param capacity items kept after each cleanup */
  constructor(
    readonly capacity: number,
    readonly thin: Thin<T> = () => null,
  ) {
    this.#clearAbove = capacity / 8;
  }

  get length(): number {
    return this.#items.length;
  }

  /** Number of removed items. Together with `length`, it shows whether the series has changed. */
  get dropped(): number {
    return this.#dropped;
  }

  get first(): T | undefined {
    return this.#items[0];
  }

  get last(): T | undefined {
    return this.#items.at(-1);
  }

  /** Inserts an item by its time, after items with the same time. */
  push(item: T): void {
    const place = this.countUntil(item.t);
    if (place === this.#items.length) this.#items.push(item);
    else this.#items.splice(place, 0, item);
    if (this.#items.length > this.#clearAbove) this.#clear();
  }

  /** Number of items up to and including `t`. */
  countUntil(t: number): number {
    let low = 0;
    let high = this.#items.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#items[middle]?.t ?? Infinity) <= t) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The latest item up to and including `t`. */
  at(t: number): T | undefined {
    return this.#items[this.countUntil(t) - 1];
  }

  /** Items later than `after`, up to and including `until`. */
  between(after: number, until: number): T[] {
    return this.#items.slice(this.countUntil(after), this.countUntil(until));
  }

  all(): readonly T[] {
    return this.#items;
  }

  #clear(): void {
    const before = this.#items.length;
    const newest = this.#items.at(-1);
    if (newest === undefined) return;
    const kept: T[] = [];
    for (const item of this.#items) {
      const last = kept.at(-1);
      const thinned = item === newest || !last ? null : this.thin(last, item, newest);
      if (thinned === null) kept.push(item);
      else kept[kept.length - 1] = thinned;
    }
    this.#items = kept.length > this.capacity ? kept.slice(-this.capacity) : kept;
    this.#dropped += before - this.#items.length;
    // Clean up only after a quarter more items, because it is expensive.
    const { length } = this.#items;
    this.#clearAbove = Math.min(this.capacity, Math.max(length, this.capacity / 8)) * 1.25;
  }
}
