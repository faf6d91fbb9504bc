import { fingerprintOf, type KeptResult, withResult } from './kept-result.js';
import type { Proposed } from '../calls/call.js';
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

  /** The result of the first command with this key. null if there was none. */
  earlierResult(key: string, command: Uint8Array): Proposed<Result> | 'key-reused' | null {
    const earlier = this.byKey.get(key);
    if (earlier === undefined) return null;
    return earlier.fingerprint === fingerprintOf(command) ? earlier.answer : 'key-reused';
  }

  keep(key: string, command: Uint8Array, answer: Proposed<Result>, since: number): void {
    this.byKey.set(key, { key, since, fingerprint: fingerprintOf(command), answer });
    this.bytes += keyOverheadBytes + key.length;
  }

  replaceResult(key: string, result: Result): void {
    const kept = this.byKey.get(key);
    if (kept !== undefined) this.byKey.set(key, withResult(kept, result));
  }

  /** Removes expired keys and those beyond the limit. Cluster time never decreases, so the oldest come first. */
  forget(clusterTime: number, { maxKeys, keyTtlMs }: SessionRules, large: LargeResults): void {
    for (const kept of this.byKey.values()) {
      if (this.byKey.size <= maxKeys && clusterTime - kept.since < keyTtlMs) return;
      this.byKey.delete(kept.key);
      this.bytes -= keyOverheadBytes + kept.key.length;
      large.release(kept);
    }
  }

  all(): readonly KeyedResult<Result>[] {
    return [...this.byKey.values()];
  }
}
