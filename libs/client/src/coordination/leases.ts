import { LeaseGranted, maxTtlMs, minLeaseTtlMs } from '@quorate/contract';
import { closedError, isWholeNumber, must } from '../error.js';
import type { CallTerms } from '../routing/call.js';
import { RenewedLease } from './lease.js';
import type { Requests } from './requests.js';

export const defaultLeaseTtlMs = 10_000;
/** How long the lease of a released lock waits for the next one. It keeps Node.js running meanwhile. */
const spareMs = 100;

/** The live leases of a client. */
export class Leases {
  readonly #live = new Set<RenewedLease>();
  readonly #spare = new Map<RenewedLease, ReturnType<typeof setTimeout>>();
  #isClosed = false;

  constructor(private readonly requests: Requests) {}

  /** An attempt whose answer is lost leaves an empty lease, which expires. */
  async grant(ttlMs: number, terms: CallTerms): Promise<RenewedLease> {
    must(
      isWholeNumber(ttlMs, minLeaseTtlMs, maxTtlMs),
      `The TTL of a lease must be a whole number of milliseconds, from ${minLeaseTtlMs} to one year.`,
    );
    const request = { method: 'POST', path: '/leases', query: { ttlMs } } as const;
    const { answer, sentAt } = await this.requests.send(request, LeaseGranted, terms);
    const lease = new RenewedLease(this.requests, answer, sentAt);
    if (this.#isClosed) {
      await lease[Symbol.asyncDispose]();
      throw closedError();
    }
    lease.checkClock();
    lease.signal.throwIfAborted();
    this.#live.add(lease);
    lease.signal.addEventListener('abort', () => this.#live.delete(lease));
    return lease;
  }

  /** A lease for one lock. Reusing it saves two of four requests. */
  async borrow(ttlMs: number, terms: CallTerms): Promise<RenewedLease> {
    for (const lease of this.#spare.keys()) {
      lease.checkClock();
      if (lease.ttlMs === ttlMs && !lease.signal.aborted) return this.#takeSpare(lease);
    }
    return this.grant(ttlMs, terms);
  }

  giveBack(lease: RenewedLease): void {
    this.#spare.set(
      lease,
      setTimeout(() => void this.#takeSpare(lease)[Symbol.asyncDispose](), spareMs),
    );
  }

  /** Ends all leases. Those in `busy` are not revoked, because work under their locks has yet to stop. */
  async close(busy: ReadonlySet<RenewedLease>): Promise<void> {
    this.#isClosed = true;
    for (const lease of this.#spare.keys()) this.#takeSpare(lease);
    const idle = [...this.#live].filter((lease) => !busy.has(lease));
    for (const lease of this.#live) lease.end('has ended, because the client was closed.');
    await Promise.all(idle.map((lease) => lease[Symbol.asyncDispose]()));
  }

  #takeSpare(lease: RenewedLease): RenewedLease {
    clearTimeout(this.#spare.get(lease));
    this.#spare.delete(lease);
    return lease;
  }
}
