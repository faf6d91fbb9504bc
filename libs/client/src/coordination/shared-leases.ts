import { maxLeaseLocks } from '@quorate/contract';
import { hasCode, type QuorateError } from '../error.js';
import { Call, type CallTerms, type KnowsOutage } from '../routing/call.js';
import type { Leases } from './leases.js';
import type { RenewedLease } from './renewed-lease.js';

/** How long a lease without locks waits for the next one. It keeps Node.js running meanwhile. */
const spareMs = 100;

interface Use {
  locks: number;
  /** False once it may hold a lock that no call wants. It then ends with its last lock. */
  takesLocks: boolean;
  spareTimer?: ReturnType<typeof setTimeout>;
}

/** The leases of the locks that were given none. All locks with one TTL share a lease, as far as it has room. */
export class SharedLeases {
  readonly #uses = new Map<RenewedLease, Use>();
  /** The callers that wait, for each TTL, while another caller asks for a lease. */
  readonly #waiting = new Map<number, Set<Call<void>>>();

  constructor(
    private readonly leases: Leases,
    private readonly router: KnowsOutage,
  ) {}

  /** The caller must give the lease back. */
  async borrow(ttlMs: number, { timeoutMs, signal }: CallTerms): Promise<RenewedLease> {
    const end = performance.now() + timeoutMs;
    for (let leftMs = timeoutMs; ; leftMs = Math.max(Math.ceil(end - performance.now()), 1)) {
      const lease = this.#take(ttlMs);
      if (lease !== null) return lease;
      const terms = { timeoutMs: leftMs, signal };
      const waiting = this.#waiting.get(ttlMs);
      if (waiting === undefined) return this.#grant(ttlMs, terms);
      const call = new Call<void>(terms);
      call.queuedFor = this.router;
      waiting.add(call);
      await call.result.finally(() => waiting.delete(call));
    }
  }

  async giveBack(lease: RenewedLease, isReleased: boolean): Promise<void> {
    const use = this.#uses.get(lease);
    if (use === undefined) return;
    use.takesLocks &&= isReleased && !lease.signal.aborted;
    if (--use.locks > 0) return;
    if (use.takesLocks) use.spareTimer = setTimeout(() => void this.#revoke(lease), spareMs);
    else await this.#revoke(lease);
  }

  close(): void {
    for (const { spareTimer } of this.#uses.values()) clearTimeout(spareTimer);
  }

  #take(ttlMs: number): RenewedLease | null {
    for (const [lease, use] of this.#uses) {
      if (lease.ttlMs !== ttlMs || !use.takesLocks || use.locks >= maxLeaseLocks) continue;
      lease.checkClock();
      if (lease.signal.aborted) continue;
      clearTimeout(use.spareTimer);
      use.locks++;
      return lease;
    }
    return null;
  }

  async #grant(ttlMs: number, terms: CallTerms): Promise<RenewedLease> {
    const waiting = new Set<Call<void>>();
    this.#waiting.set(ttlMs, waiting);
    const halfTime = performance.now() + terms.timeoutMs / 2;
    try {
      const lease = await this.leases.grant(ttlMs, terms);
      this.#uses.set(lease, { locks: 1, takesLocks: true });
      return lease;
    } catch (error) {
      // The signal and the time limit are those of one caller. The next one may have more time.
      if (!hasCode(error, 'aborted') && performance.now() < halfTime) {
        for (const call of waiting) call.reject(error as QuorateError);
      }
      throw error;
    } finally {
      this.#waiting.delete(ttlMs);
      for (const call of waiting) call.resolve();
    }
  }

  #revoke(lease: RenewedLease): Promise<void> {
    this.#uses.delete(lease);
    return lease[Symbol.asyncDispose]();
  }
}
