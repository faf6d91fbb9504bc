import type { Driver } from '../driver.js';
import { type Call, callBytes } from './call.js';

/**
 * All calls that have no answer yet. Limits their number and bytes, and finds those whose deadline has passed.
 *
 * This is an array and not a Set because of V8's garbage collector. When a Set or Map grows or shrinks, it gets a
 * new table, and the old table keeps a reference to the new one. Once an old table has moved to the old generation,
 * this chain keeps all later calls and their data alive until the next full collection.
 */
export class OpenCalls<Result> {
  private readonly calls: Call<Result>[] = [];
  private bytes = 0;

  constructor(private readonly driver: Pick<Driver, 'tuning'>) {}

  get size(): number {
    return this.calls.length;
  }

  /** Adds the call and returns null. If a limit is reached, returns its name and value, and the call is closed. */
  add(call: Call<Result>): string | null {
    const bytes = this.bytes + callBytes(call);
    const limit = this.limitFor(bytes);
    if (limit === null) {
      this.bytes = bytes;
      call.slot = this.calls.push(call) - 1;
    } else call.open = false;
    return limit;
  }

  /** Closes a call. Returns false if it was closed before, so that each call is answered only once. */
  close(call: Call<Result>): boolean {
    if (!call.open) return false;
    call.open = false;
    this.remove(call);
    this.bytes -= callBytes(call);
    return true;
  }

  overdue(now: number): Call<Result>[] {
    const overdue: Call<Result>[] = [];
    for (const call of this.calls) if (call.deadline <= now) overdue.push(call);
    return overdue;
  }

  all(): Call<Result>[] {
    return [...this.calls];
  }

  private limitFor(bytes: number): string | null {
    const { maxWaiting, maxUncommittedBytes } = this.driver.tuning.limits;
    if (this.calls.length >= maxWaiting) return `maxWaiting ${maxWaiting}`;
    // A call that is larger than the limit is allowed if there is no other.
    const isOver = bytes > maxUncommittedBytes && this.bytes > 0;
    return isOver ? `maxUncommittedBytes ${maxUncommittedBytes}` : null;
  }

  /** Moves the last call to the free slot, so that removing a call does not shift the others. */
  private remove(call: Call<Result>): void {
    const last = this.calls.pop();
    if (last === undefined || last === call) return;
    this.calls[call.slot] = last;
    last.slot = call.slot;
  }
}
