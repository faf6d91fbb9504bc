import type { Proposed } from '../proposed.js';
import type { CommandFailure } from './command-failure.js';
import { FifoMap } from './fifo-map.js';
import { withResult, type KeptResult, type LargeResults } from './kept-result.js';

/** The feature that keyed entries with an owner need. */
export const keyOwnersFeature = 'key-owners';

/** The memory of a key besides its text, with a small result. State machines decide by it, so it must not change. */
const keyOverheadBytes = 256;

/** The result of the first command with this key. Immutable, because a snapshot in progress may share it. */
export interface KeyedResult<Result> extends KeptResult<Result> {
  readonly key: string;
  /** See `ProposeOptions.keyOwner`. */
  readonly owner?: string | undefined;
  /** Cluster time in milliseconds when the command was applied. */
  readonly since: number;
}

/** The idempotency keys of a node, for its state machine. */
export interface KeyStore<Result> {
  find(key: string): KeptResult<Result | CommandFailure> | undefined;
  /** Call this only while a command is applied. It replaces an earlier result of the key. */
  keep(key: string, fingerprint: number, answer: Proposed<Result>): void;
  /** Gives each key a new name. Call this only while a command without a session and a key is applied. */
  rename(nameOf: (key: string) => string): void;
}

/** The results of commands with an idempotency key, oldest first. */
export class KeyedResults<Result> {
  private readonly byKey = new FifoMap<string, KeyedResult<Result>>();
  /** The keys of each owner, oldest first. Those without an owner are under ''. */
  private readonly byOwner = new Map<string, FifoMap<string, null>>();
  bytes = 0;

  constructor(results: readonly KeyedResult<Result>[] = []) {
    for (const result of results) this.add(result);
  }

  get size(): number {
    return this.byKey.size;
  }

  find(key: string): KeyedResult<Result> | undefined {
    return this.byKey.get(key);
  }

  keep(result: KeyedResult<Result>, large: LargeResults): void {
    this.remove(result.key, large);
    this.add(result);
  }

  replaceResult(key: string, result: Result): void {
    const kept = this.byKey.get(key);
    if (kept !== undefined) this.byKey.set(key, withResult(kept, result));
  }

  /** Removes the keys from this cluster time or earlier. Cluster time never decreases, so the oldest come first. */
  expire(upTo: number, large: LargeResults): void {
    for (const [key, { since }] of this.byKey.oldest()) {
      if (since > upTo) return;
      this.remove(key, large);
    }
  }

  /** Removes the oldest key of the owner that has the most keys. */
  evict(large: LargeResults): void {
    let largest = { owner: '', size: 0 };
    for (const [owner, { size }] of this.byOwner) {
      // The name decides a tie, because the order of the owners is different after a snapshot is restored.
      const lead = size - largest.size;
      if (lead > 0 || (lead === 0 && owner < largest.owner)) largest = { owner, size };
    }
    const [oldest] = this.byOwner.get(largest.owner)?.oldest() ?? [];
    if (oldest !== undefined) this.remove(oldest[0], large);
  }

  all(): readonly KeyedResult<Result>[] {
    return [...this.byKey.values()];
  }

  private add(result: KeyedResult<Result>): void {
    const { key, owner = '' } = result;
    this.byKey.set(key, result);
    this.byOwner.getOrInsertComputed(owner, () => new FifoMap()).set(key, null);
    this.bytes += keyOverheadBytes + key.length;
  }

  private remove(key: string, large: LargeResults): void {
    const kept = this.byKey.get(key);
    if (kept === undefined) return;
    const { owner = '' } = kept;
    const keys = this.byOwner.get(owner);
    keys?.delete(key);
    if (keys?.size === 0) this.byOwner.delete(owner);
    this.byKey.delete(key);
    this.bytes -= keyOverheadBytes + key.length;
    large.release(key);
  }
}
