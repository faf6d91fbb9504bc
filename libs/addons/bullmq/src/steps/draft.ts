import type { CallOptions, Condition, Lifetime } from '@quorate/client';
import { maxTxnOperations } from '@quorate/client/internals';
import type { Cache, Known } from './cache.js';

export type Write = { readonly key: string } & (
  | ({ readonly type: 'set'; readonly value: string } & Lifetime)
  | { readonly type: 'remove' }
  | { readonly type: 'increment'; readonly by: number }
);

/** The receipt, the shared reserve and the reserve of a queue need the rest. */
const maxParts = maxTxnOperations - 3;
const writesForEachStream = 3;
/** With the names of its fields, a transaction with this many characters usually fits a channel. */
const maxSharedCharacters = 40 * 1024;
/** A short value is compared itself, so that writing the same value again is no conflict. */
const maxComparedLength = 64;

/**
 * The reads and writes of a step, or of all steps of a transaction. Reads come from the cache, and become conditions. A key that is not
 * in the cache reads as missing: the lane then loads the key, and runs the step again. So a step must change nothing but its draft.
 */
export class Draft {
  readonly conditions = new Map<string, Condition>();
  readonly writes = new Map<string, Write>();
  /** The new events of each stream, as JSON. */
  readonly events = new Map<string, string[]>();
  /** Keys that must be loaded, and other work that must be done, before the steps can decide. */
  readonly unknownKeys: Set<string>;
  readonly preparations: Set<(options: CallOptions) => Promise<void>>;
  #characters = 0;

  /**
   * @param isShortOfRoom tells whether a step should leave out what only helps to debug, under a prefix
   * @param earlier the earlier steps of the same transaction
   */
  constructor(
    private readonly cache: Cache,
    readonly isShortOfRoom: (prefix: string) => boolean,
    private readonly earlier?: Draft,
  ) {
    this.unknownKeys = earlier?.unknownKeys ?? new Set();
    this.preparations = earlier?.preparations ?? new Set();
  }

  /** About the size of the keys, values and events that are written. */
  get characters(): number {
    return this.#characters;
  }

  /** @param guess saves the read of a key that is not in the cache. A wrong guess is a conflict. */
  get(key: string, guess?: 'probably missing'): string | null {
    const write = this.writeOf(key);
    if (write?.type === 'set') return write.value;
    if (write?.type === 'remove') return null;
    if (guess === undefined) this.preload(key);
    const known = this.cache.get(key) ?? null;
    this.conditions.set(key, conditionFor(key, known));
    return write ? String(Number(known?.value ?? 0) + write.by) : (known?.value ?? null);
  }

  getJson(key: string, guess?: 'probably missing'): unknown {
    return JSON.parse(this.get(key, guess) ?? 'null');
  }

  /** While the answer is true, other changes of the number are no conflict. */
  isAtLeast(key: string, least: number): boolean {
    const write = this.writeOf(key) ?? { type: 'increment', by: 0 };
    const known = this.cache.get(key);
    if (write.type !== 'increment' || !known || Number(known.value) + write.by < least) {
      return Number(this.get(key)) >= least;
    }
    const atLeast = least - write.by;
    const former = this.conditions.get(key) ?? this.earlier?.conditions.get(key);
    const isStricter = former === undefined || ('atLeast' in former && former.atLeast < atLeast);
    if (isStricter) this.conditions.set(key, { key, atLeast });
    return true;
  }

  /** Has the key loaded, without a condition. Returns whether it is known already. */
  preload(key: string): boolean {
    const isKnown = this.cache.get(key) !== undefined || this.writeOf(key)?.type === 'set';
    if (!isKnown) this.unknownKeys.add(key);
    return isKnown;
  }

  set(key: string, value: string, lifetime?: Lifetime): void {
    this.#write({ type: 'set', key, value, ...lifetime });
    this.#characters += value.length;
  }

  setJson(key: string, value: unknown, lifetime?: Lifetime): void {
    this.set(key, JSON.stringify(value), lifetime);
  }

  remove(key: string): void {
    this.#write({ type: 'remove', key });
  }

  /** Does not read the number, so it is never a conflict. */
  increment(key: string, by: number): void {
    const write = this.writeOf(key) ?? { type: 'increment', by: 0 };
    if (write.type === 'increment') this.#write({ type: 'increment', key, by: write.by + by });
    else this.set(key, String(Number(this.get(key)) + by));
  }

  append(stream: string, event: string): void {
    const events = this.events.get(stream);
    if (events) events.push(event);
    else this.events.set(stream, [event]);
    this.#characters += event.length;
  }

  writeOf(key: string): Write | undefined {
    return this.writes.get(key) ?? this.earlier?.writes.get(key);
  }

  /** The keys with a prefix that the transaction sets so far. */
  keysSet(prefix: string): string[] {
    const keys = this.earlier?.keysSet(prefix).filter((key) => !this.writes.has(key)) ?? [];
    for (const { type, key } of this.writes.values()) {
      if (type === 'set' && key.startsWith(prefix)) keys.push(key);
    }
    return keys;
  }

  forNextStep(): Draft {
    return new Draft(this.cache, this.isShortOfRoom, this);
  }

  /** For a step that has thrown. Its conditions stay, because its error must not come from old values. */
  dropChanges(): void {
    this.writes.clear();
    this.events.clear();
  }

  hasRoomFor(step: Draft): boolean {
    const streams = sizeOfUnion(this.events, step.events);
    return (
      this.#characters + step.#characters <= maxSharedCharacters &&
      sizeOfUnion(this.conditions, step.conditions) <= maxParts &&
      sizeOfUnion(this.writes, step.writes) + streams * writesForEachStream <= maxParts
    );
  }

  take(step: Draft): void {
    const characters = this.#characters + step.#characters;
    for (const [key, condition] of step.conditions) this.conditions.set(key, condition);
    for (const [key, write] of step.writes) this.writes.set(key, write);
    for (const [stream, events] of step.events) {
      for (const event of events) this.append(stream, event);
    }
    this.#characters = characters;
  }

  #write(write: Write): void {
    this.writes.set(write.key, write);
    this.#characters += write.key.length;
  }
}

function conditionFor(key: string, known: Known): Condition {
  if (known === null) return { key, exists: false };
  const { value, index } = known;
  return value.length <= maxComparedLength ? { key, value } : { key, index };
}

function sizeOfUnion(large: Map<string, unknown>, small: Map<string, unknown>): number {
  let { size } = large;
  for (const key of small.keys()) if (!large.has(key)) size++;
  return size;
}
