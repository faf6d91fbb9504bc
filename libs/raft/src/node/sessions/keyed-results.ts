import type { Proposed } from '../proposed.js';
import { type KeptResult, withResult } from './kept-result.js';
import type { CommandFailure } from './command-failure.js';
import type { LargeResults } from './large-results.js';
import type { SessionRules } from './session-rules.js';

/** The memory of a key besides its text, with a small result. State machines decide by it, so it must not change. */
const keyOverheadBytes = 256;

/** The result of the first command with this key. Immutable, because a snapshot in progress may share it. */
export interface KeyedResult<Result> extends KeptResult<Result> {
  readonly key: string;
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
  private readonly byKey: Map<string, KeyedResult<Result>>;
  bytes = 0;

  constructor(results: readonly KeyedResult<Result>[] = []) {
    this.byKey = new Map(results.map((result) => [result.key, result]));
    for (const { key } of results) this.bytes += keyOverheadBytes + key.length;
  }

  get size(): number {
    return this.byKey.size;
  }

  find(key: string): KeyedResult<Result> | undefined {
    return this.byKey.get(key);
  }

  keep(result: KeyedResult<Result>, large: LargeResults): void {
    const earlier = this.byKey.get(result.key);
    if (earlier !== undefined) this.remove(earlier, large);
    this.byKey.set(result.key, result);
    this.bytes += keyOverheadBytes + result.key.length;
  }

  replaceResult(key: string, result: Result): void {
    const kept = this.byKey.get(key);
    if (kept !== undefined) this.byKey.set(key, withResult(kept, result));
  }

  /** Removes expired keys and those beyond the limit. Cluster time never decreases, so the oldest come first. */
  forget(clusterTime: number, { maxKeys, keyTtlMs }: SessionRules, large: LargeResults): void {
    for (const kept of this.byKey.values()) {
      if (this.byKey.size <= maxKeys && clusterTime - kept.since < keyTtlMs) return;
      this.remove(kept, large);
    }
  }

  all(): readonly KeyedResult<Result>[] {
    return [...this.byKey.values()];
  }

  private remove({ key }: KeyedResult<Result>, large: LargeResults): void {
    this.byKey.delete(key);
    this.bytes -= keyOverheadBytes + key.length;
    large.release(key);
  }
}
