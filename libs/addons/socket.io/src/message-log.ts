import { memoryOf } from './messages.js';

export interface Kept {
  readonly from: string;
  readonly number: number;
  /** The log index of its batch. */
  readonly index: number;
  /** By `performance.now`. */
  readonly time: number;
  /** Text, because socket.io and the application change the objects of an event. Empty if no socket can ask for it. */
  readonly text: string;
  /** The names under which it is found. */
  readonly keys: readonly string[];
}

interface Linked {
  readonly kept: Kept;
  /** For each key, the place of the previous message with that key. */
  readonly previous: readonly number[];
}

/** The latest messages at rising places. Finding those with a key costs nothing for the others. */
export class MessageLog {
  /** The messages up to this place are gone. */
  floor = 0;
  last = 0;
  readonly #byPlace = new Map<number, Linked>();
  readonly #lastByKey = new Map<string, number>();
  #bytes = 0;

  constructor(private readonly maxBytes: number) {}

  add(place: number, kept: Kept): void {
    const previous = kept.keys.map((key) => this.#lastByKey.get(key) ?? 0);
    for (const key of kept.keys) this.#lastByKey.set(key, place);
    this.#byPlace.set(place, { kept, previous });
    this.last = place;
    this.#bytes += memoryOf(kept.text, kept.keys);
    this.dropWhile(() => this.#bytes > this.maxBytes);
  }

  at(place: number): Kept | undefined {
    return this.#byPlace.get(place)?.kept;
  }

  lastWith(key: string): Kept | undefined {
    return this.at(this.#lastByKey.get(key) ?? 0);
  }

  /** The messages after a place that have one of the keys, in order, each with its place. */
  after(start: number, keys: readonly string[]): [number, Kept][] {
    const found = new Map<number, Kept>();
    for (const key of keys) {
      let place = this.#lastByKey.get(key) ?? 0;
      while (place > start) {
        const linked = this.#byPlace.get(place);
        if (linked === undefined) break;
        found.set(place, linked.kept);
        place = linked.previous[linked.kept.keys.indexOf(key)] ?? 0;
      }
    }
    return [...found].sort(([a], [b]) => a - b);
  }

  dropWhile(isDropped: (oldest: Kept) => boolean): void {
    for (let place = this.floor + 1; place <= this.last; place++) {
      const oldest = this.at(place);
      if (oldest === undefined) continue;
      if (!isDropped(oldest)) return;
      this.floor = place;
      this.#byPlace.delete(place);
      this.#bytes -= memoryOf(oldest.text, oldest.keys);
      for (const key of oldest.keys) {
        if (this.#lastByKey.get(key) === place) this.#lastByKey.delete(key);
      }
    }
  }

  restartAfter(place: number): void {
    this.dropWhile(() => true);
    this.floor = this.last = place;
  }
}
