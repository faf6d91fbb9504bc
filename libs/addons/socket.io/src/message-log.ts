import { memoryOf } from './messages.js';

export interface KeptMessage {
  readonly from: string;
  readonly number: number;
  /** The log index of its batch. */
  readonly index: number;
  /** When the message was sent or read, by `performance.now`. */
  readonly time: number;
  /** The encoded message, since socket.io and the application may change an event's objects. Empty if no recovery needs it. */
  readonly text: string;
  /** The keys of the rooms or of the session by which the message can be looked up. */
  readonly keys: readonly string[];
}

interface LinkedMessage {
  readonly kept: KeptMessage;
  /** For each key, the place of the previous message with that key. */
  readonly previous: readonly number[];
}

/** The latest messages, each at a rising number that is called its place. A look-up by key visits only the messages with that key. */
export class MessageLog {
  /** The messages up to this place are gone. */
  floor = 0;
  last = 0;
  readonly #byPlace = new Map<number, LinkedMessage>();
  readonly #lastByKey = new Map<string, number>();
  #bytes = 0;

  constructor(private readonly maxBytes: number) {}

  add(place: number, kept: KeptMessage): void {
    const previous = kept.keys.map((key) => this.#lastByKey.get(key) ?? 0);
    for (const key of kept.keys) this.#lastByKey.set(key, place);
    this.#byPlace.set(place, { kept, previous });
    this.last = place;
    this.#bytes += memoryOf(kept.text, kept.keys);
    this.dropWhile(() => this.#bytes > this.maxBytes);
  }

  at(place: number): KeptMessage | undefined {
    return this.#byPlace.get(place)?.kept;
  }

  lastWith(key: string): KeptMessage | undefined {
    return this.at(this.#lastByKey.get(key) ?? 0);
  }

  /** The messages after a place that have one of the keys, in order, each with its place. */
  after(start: number, keys: readonly string[]): [number, KeptMessage][] {
    const found = new Map<number, KeptMessage>();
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

  dropWhile(isDropped: (oldest: KeptMessage) => boolean): void {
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
