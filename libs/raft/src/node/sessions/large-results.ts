import type { LogIndex } from '../../core/entry.js';
import type { KeptResult } from './kept-result.js';

/** A kept result that counts towards the limit of bytes. */
export interface LargeResult {
  readonly index: LogIndex;
  readonly bytes: number;
  /** The id of its session, or its idempotency key. */
  readonly owner: number | string;
}

/** Counts the bytes of kept results, and names the oldest ones when there are too many. */
export class LargeResults {
  private readonly byIndex = new Map<LogIndex, LargeResult>();
  bytes = 0;

  /** Call this in the order of the log. */
  add(result: LargeResult): void {
    this.byIndex.set(result.index, result);
    this.bytes += result.bytes;
  }

  /** The result is no longer kept. */
  release({ answer }: KeptResult<unknown>): void {
    if (this.bytes > 0) this.remove(answer.index);
  }

  /** Removes and yields the oldest results, until the others fit. */
  *takeBeyond(maxBytes: number): Generator<LargeResult> {
    for (const result of this.byIndex.values()) {
      if (this.bytes <= maxBytes) return;
      this.remove(result.index);
      yield result;
    }
  }

  private remove(index: LogIndex): void {
    this.bytes -= this.byIndex.get(index)?.bytes ?? 0;
    this.byIndex.delete(index);
  }
}
