import type { Proposed } from '../../node/proposed.js';

/** A kept result that counts towards the limit of bytes. */
export interface LargeResult {
  readonly answer: Proposed<unknown>;
  readonly bytes: number;
  /** The id of its session, or its idempotency key. */
  readonly owner: number | string;
}

/** The idempotency key of a result, or the answer that a session keeps. Not the index: one entry can have several results. */
type ResultId = string | Proposed<unknown>;

/** Counts the bytes of kept results, and names the oldest ones when there are too many. */
export class LargeResults {
  private readonly byId = new Map<ResultId, LargeResult>();
  bytes = 0;

  /** Call this in the order of the log. */
  add(result: LargeResult): void {
    this.byId.set(typeof result.owner === 'string' ? result.owner : result.answer, result);
    this.bytes += result.bytes;
  }

  /** The result is no longer kept. */
  release(id: ResultId): void {
    if (this.bytes === 0) return;
    this.bytes -= this.byId.get(id)?.bytes ?? 0;
    this.byId.delete(id);
  }

  /** Removes and yields the oldest results, until the others fit. */
  *takeBeyond(maxBytes: number): Generator<LargeResult> {
    for (const [id, result] of this.byId) {
      if (this.bytes <= maxBytes) return;
      this.release(id);
      yield result;
    }
  }
}
