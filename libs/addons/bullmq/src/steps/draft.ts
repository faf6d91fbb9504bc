import type { CallOptions, Condition, Lifetime } from '@quorate/client';
import { maxTxnOperations } from '@quorate/client/internals';
import type { Cache, Known } from './cache.js';

export type Write = { readonly key: string } & (
  | ({ readonly type: 'set'; readonly value: string } & Lifetime)
  | { readonly type: 'remove' }
  | { readonly type: 'increment'; readonly by: number }
);

/** Three operations of a transaction are kept free for the receipt and for two reserves. */
const maxParts = maxTxnOperations - 3;
const writesForEachStream = 3;
/** Steps share a transaction up to this size, which usually fits one message on the client's WebSocket. */
const maxSharedCharacters = 40 * 1024;
/** Up to this length, a condition compares the value instead of the index. Rewriting the same value then causes no conflict. */
const maxComparedLength = 64;

/**
 * The reads and writes of a step, or of all steps of a transaction. Reads come from the cache, and become conditions. A key that is not
 * in the cache reads as missing: the TransactionQueue then loads the key, and runs the step again. So a step must change nothing but its draft.
 */
export class Draft {
  readonly conditions = new Map<string, Condition>();
  readonly writes = new Map<string, Write>();
  /** The new events of each stream, as JSON. */
  readonly events = new Map<string, string[]>();
  /** The keys to load and the listings to make before the steps run again. */
  readonly unknownKeys: Set<string>;
  readonly preparations: Set<(options: CallOptions) => Promise<void>>;
  /** The job records that the step rewrites in a way that callers may repeat without a break. See turns.ts. */
  readonly rewritten: string[] = [];
  /** The results of `keysSet`, kept up to date, because each claim asks for them. */
  readonly #setByPrefix = new Map<string, Set<string>>();
  #characters = 0;

  /**
   * @param isShortOfRoom whether a prefix has so little room that steps should store no stack traces there
   * @param open the drafts of the transactions that were sent, and have no answer yet
   * @param earlier the combined draft of the earlier steps of the same transaction
   */
  constructor(
    private readonly cache: Cache,
    readonly isShortOfRoom: (prefix: string) => boolean,
    private readonly open: readonly Draft[] = [],
    private readonly earlier?: Draft,
  ) {
    this.unknownKeys = earlier?.unknownKeys ?? new Set();
    this.preparations = earlier?.preparations ?? new Set();
  }

  /** The approximate size of the keys, values and events that are written. */
  get characters(): number {
    return this.#characters;
  }

  get isWrite(): boolean {
    return this.writes.size + this.events.size > 0;
  }

  get isHalfFull(): boolean {
    return this.writes.size >= maxParts / 2 || this.#characters >= maxSharedCharacters / 2;
  }

  get hasRoomForCondition(): boolean {
    return this.conditions.size < maxParts;
  }

  /** The keys that are read or written. Counters are left out, unless their exact value matters. */
  get keys(): string[] {
    const keys = this.#keysRead();
    for (const { type, key } of this.writes.values()) if (type !== 'increment') keys.push(key);
    return keys;
  }

  /** Whether an open transaction changes a value that was read. A transaction with this draft would then conflict. */
  get readsOpenWrite(): boolean {
    const { open } = this;
    return (
      open.length > 0 && this.#keysRead().some((key) => open.some(({ writes }) => writes.has(key)))
    );
  }

  /** The keys whose conditions do not hold for the values that the cache has now. */
  get outdatedKeys(): string[] {
    return [...this.conditions]
      .filter(([key, condition]) => !holds(condition, this.cache.get(key) ?? null))
      .map(([key]) => key);
  }

  /** @param guess assumes that an uncached key is missing, which saves a read. If the key exists, the transaction conflicts and is repeated. */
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

  /** Assumes that an uncached key exists, which saves a read. If the key is missing, the transaction conflicts and is repeated. */
  probablyExists(key: string): boolean {
    if (this.cache.get(key) !== undefined || this.writeOf(key)) return this.get(key) !== null;
    this.conditions.set(key, { key, exists: true });
    return true;
  }

  /** Compares a counter. Unlike `get`, this causes no conflict when the counter changes, as long as it stays at or above `least`. */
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

  /** Asks for the key to be loaded, but adds no condition. Returns whether the key is known already. */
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

  /** Lets a step that keeps losing conflicts on this job record go first. Call this where a caller may rewrite it again and again. */
  giveWayOn(key: string): void {
    if (this.cache.get(key)) this.rewritten.push(key);
  }

  remove(key: string): void {
    this.#write({ type: 'remove', key });
  }

  /** Changes a counter without reading it, so this never causes a conflict. */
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

  /** Whether this step, an earlier step or an open transaction writes the key. */
  isChanged(key: string): boolean {
    return this.writeOf(key) !== undefined || this.open.some(({ writes }) => writes.has(key));
  }

  /** Returns the keys with this prefix that this step, the earlier steps and the open transactions leave set. */
  keysSet(prefix: string): string[] {
    let keys = this.#setByPrefix.get(prefix);
    if (keys === undefined) {
      keys = new Set(this.earlier?.keysSet(prefix));
      for (const { writes } of this.earlier ? [this] : [...this.open, this]) {
        for (const write of writes.values()) noteWrite(keys, prefix, write);
      }
      this.#setByPrefix.set(prefix, keys);
    }
    return [...keys];
  }

  forNextStep(): Draft {
    return new Draft(this.cache, this.isShortOfRoom, this.open, this);
  }

  /** Call this when a step has thrown. Its conditions stay, so that the caller never gets an error that outdated values have caused. */
  dropChanges(): void {
    this.writes.clear();
    this.events.clear();
    this.#setByPrefix.clear();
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
    for (const write of step.writes.values()) this.#write(write);
    for (const [stream, events] of step.events) {
      for (const event of events) this.append(stream, event);
    }
    this.#characters = characters;
  }

  #keysRead(): string[] {
    const keys = [];
    for (const [key, condition] of this.conditions) if (!('atLeast' in condition)) keys.push(key);
    return keys;
  }

  #write(write: Write): void {
    this.writes.set(write.key, write);
    this.#characters += write.key.length;
    for (const [prefix, keys] of this.#setByPrefix) noteWrite(keys, prefix, write);
  }
}

function noteWrite(keysSet: Set<string>, prefix: string, { type, key }: Write): void {
  if (type !== 'set') keysSet.delete(key);
  // The keys of a queue begin alike, so the end of the prefix rules out most of them at once.
  else if (key[prefix.length - 1] === prefix.at(-1) && key.startsWith(prefix)) keysSet.add(key);
}

function conditionFor(key: string, known: Known): Condition {
  if (known === null) return { key, exists: false };
  const { value, index } = known;
  return value.length <= maxComparedLength ? { key, value } : { key, index };
}

function holds(condition: Condition, known: Known): boolean {
  if ('exists' in condition) return condition.exists === (known !== null);
  if (known === null) return false;
  if ('atLeast' in condition) return Number(known.value) >= condition.atLeast;
  if ('value' in condition) return known.value === condition.value;
  return 'index' in condition && known.index === condition.index;
}

function sizeOfUnion(large: Map<string, unknown>, small: Map<string, unknown>): number {
  let { size } = large;
  for (const key of small.keys()) if (!large.has(key)) size++;
  return size;
}
