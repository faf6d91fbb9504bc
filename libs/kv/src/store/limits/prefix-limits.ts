import { compareKeys, type LimitSize, maxPrefixLimits, type PrefixLimit } from '@quorate/contract';
import type { Deadlines } from '@quorate/raft';
import { countingDeadline } from '../deadline-names.js';
import { type KeyChanged, type Refusal, refusal } from '../kv-result.js';
import type { Quota } from '../quota.js';
import type { LimitRecord } from '../store-records.js';
import { PrefixTree } from './prefix-tree.js';

/**
 * One entry counts at most this many keys for new limits, so that heartbeats are not delayed. The number decides the results
 * of commands, so a change needs a new feature.
 */
const KEYS_PER_COUNT = 10_000;

/** A limited prefix. It has at least one of the two sizes, except while a snapshot is being restored. */
export interface Limit {
  readonly prefix: string;
  /** What an operator has set. It replaces `optionSize`. */
  size?: LimitSize | undefined;
  /** What the members publish. */
  optionSize?: LimitSize | undefined;
  /** What the keys before `uncountedFrom` count towards the quota. */
  usedBytes: number;
  /** The first key that is not yet part of the sum; undefined when all are. */
  uncountedFrom?: string | undefined;
  /** For metrics. No part of the replicated state. */
  refusals: number;
}

/** Each key from `first` on, with what it counts towards the quota. */
type Costs = (first: string) => Iterable<readonly [key: string, bytes: number]>;

/** Infinity for a share of a store without a quota. */
export function limitBytesOf(size: LimitSize, quotaBytes: number): number {
  if ('bytes' in size) return size.bytes;
  return quotaBytes === Infinity ? Infinity : Math.floor((quotaBytes * size.percent) / 100);
}

/** The limited prefixes, each with the running sum of its keys. */
export class PrefixLimits {
  readonly #byPrefix = new Map<string, Limit>();
  #tree = new PrefixTree<Limit>();
  #isCounting = false;

  constructor(
    private readonly deadlines: Deadlines,
    private readonly quota: Quota,
    private readonly costs: Costs,
  ) {}

  get size(): number {
    return this.#byPrefix.size;
  }

  /** Whether a limit has uncounted keys. Exactly then, `countingDeadline` is set. */
  get isCounting(): boolean {
    return this.#isCounting;
  }

  /** In key order. */
  list(isWanted: (prefix: string) => boolean = () => true): PrefixLimit[] {
    return this.#sorted(({ prefix }) => isWanted(prefix)).map((limit) => {
      const { prefix, usedBytes, size = limit.optionSize } = limit;
      const bytes = this.#bytesOf(limit);
      return {
        prefix,
        usedBytes,
        limitBytes: bytes === Infinity ? null : bytes,
        percent: size !== undefined && 'percent' in size ? size.percent : null,
        source: limit.size === undefined ? 'option' : 'operator',
        ...(limit.uncountedFrom !== undefined && { isCounting: true }),
      };
    });
  }

  /** Sets an operator's limit. */
  set(prefix: string, size: LimitSize): KeyChanged | Refusal {
    const existed = this.#byPrefix.get(prefix)?.size !== undefined;
    const ofOperators = [...this.#byPrefix.values()].filter((limit) => limit.size !== undefined);
    if (!existed && ofOperators.length >= maxPrefixLimits) return refusal('too-many-limits');
    this.#limitOn(prefix).size = size;
    this.count();
    return { existed };
  }

  /** Removes an operator's limit. */
  remove(prefix: string): KeyChanged {
    const limit = this.#byPrefix.get(prefix);
    if (limit?.size === undefined) return { existed: false };
    limit.size = undefined;
    this.#dropUnsized();
    this.count();
    return { existed: true };
  }

  /** Replaces the limits that the members publish. With the same prefixes it changes nothing else, so a restore may repeat it. */
  setOptions(sizes: ReadonlyMap<string, LimitSize>): void {
    const hasNew = [...sizes.keys()].some((prefix) => !this.#byPrefix.has(prefix));
    for (const prefix of sizes.keys()) this.#limitOn(prefix);
    for (const limit of this.#byPrefix.values()) limit.optionSize = sizes.get(limit.prefix);
    if (this.#dropUnsized() || hasNew) this.count();
  }

  /** Adds the next uncounted keys to their sums. If some are left, a deadline makes a later entry call this again. */
  count(): void {
    const unfinished = this.#sorted(({ uncountedFrom }) => uncountedFrom !== undefined);
    let keysLeft = KEYS_PER_COUNT;
    for (const limit of unfinished) keysLeft -= this.#countKeys(limit, keysLeft);
    this.#isCounting = unfinished.some(({ uncountedFrom }) => uncountedFrom !== undefined);
    if (this.#isCounting) this.deadlines.set(countingDeadline, 0);
    else this.deadlines.delete(countingDeadline);
  }

  /** The limits on a key, from the shortest prefix to the longest. */
  covering(key: string): readonly Limit[] {
    return this.#tree.covering(key);
  }

  /** Call this for each change of what a key counts towards the quota. */
  changed(key: string, addedBytes: number): void {
    for (const limit of this.covering(key)) {
      const { uncountedFrom } = limit;
      const isCounted = uncountedFrom === undefined || compareKeys(key, uncountedFrom) < 0;
      if (isCounted) limit.usedBytes += addedBytes;
    }
  }

  /** null if the prefix has room. A change that adds nothing is allowed even above the limit. */
  refusalOfGrowth(limit: Limit, added: number): Refusal | null {
    const { prefix, usedBytes: used } = limit;
    const bytes = this.#bytesOf(limit);
    if (added <= 0 || used + added <= bytes) return null;
    return { refused: 'quota-exceeded', subject: prefix, quota: { used, limit: bytes, added } };
  }

  countRefusal(prefix: string): void {
    const limit = this.#byPrefix.get(prefix);
    if (limit !== undefined) limit.refusals++;
  }

  refusalsOf(prefix: string): number {
    return this.#byPrefix.get(prefix)?.refusals ?? 0;
  }

  /** Later changes do not alter the result. */
  records(): LimitRecord[] {
    return this.#sorted().map(({ prefix, size, usedBytes, uncountedFrom }) => ({
      type: 'limit',
      prefix,
      size,
      usedBytes,
      uncountedFrom,
    }));
  }

  load({ prefix, size, usedBytes, uncountedFrom }: LimitRecord): void {
    Object.assign(this.#limitOn(prefix), { size, usedBytes, uncountedFrom });
    this.#isCounting ||= uncountedFrom !== undefined;
  }

  #bytesOf({ size, optionSize }: Limit): number {
    const valid = size ?? optionSize;
    return valid === undefined ? Infinity : limitBytesOf(valid, this.quota.limitBytes);
  }

  /** The order of the map differs on a node that has loaded a snapshot. */
  #sorted(isWanted: (limit: Limit) => boolean = () => true): Limit[] {
    return [...this.#byPrefix.values()]
      .filter(isWanted)
      .sort((a, b) => compareKeys(a.prefix, b.prefix));
  }

  #limitOn(prefix: string): Limit {
    let limit = this.#byPrefix.get(prefix);
    if (limit === undefined) {
      limit = { prefix, usedBytes: 0, uncountedFrom: prefix, refusals: 0 };
      this.#byPrefix.set(prefix, limit);
      this.#tree.set(prefix, limit);
    }
    return limit;
  }

  /** Returns whether any limit had lost both sizes. */
  #dropUnsized(): boolean {
    const unsized = [...this.#byPrefix.values()].filter((one) => !one.size && !one.optionSize);
    if (unsized.length === 0) return false;
    for (const { prefix } of unsized) this.#byPrefix.delete(prefix);
    this.#tree = new PrefixTree();
    for (const limit of this.#byPrefix.values()) this.#tree.set(limit.prefix, limit);
    return true;
  }

  /** Returns how many keys it has counted. */
  #countKeys(limit: Limit, most: number): number {
    const { prefix, uncountedFrom: first = prefix } = limit;
    let counted = 0;
    limit.uncountedFrom = undefined;
    for (const [key, bytes] of this.costs(first)) {
      if (!key.startsWith(prefix)) break;
      if (counted === most) {
        limit.uncountedFrom = key;
        break;
      }
      limit.usedBytes += bytes;
      counted++;
    }
    return counted;
  }
}
