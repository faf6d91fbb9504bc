import { LeaseGranted, maxTtlMs, minLeaseTtlMs } from '@quorate/contract';
import { closedError, isWholeNumber, must } from '../error.js';
import type { CallTerms } from '../routing/call.js';
import { keepTrying } from './keep-trying.js';
import { RenewedLease } from './lease.js';
import { Renewals } from './renewals.js';
import type { Requests } from './requests.js';

export const defaultLeaseTtlMs = 10_000;

/** The live leases of a client. */
export class Leases {
  readonly #byTtl = new Map<number, Renewals>();

  constructor(private readonly requests: Requests) {}

  /** An attempt whose answer is lost leaves an empty lease, which expires. */
  async grant(ttlMs: number, { timeoutMs, signal: given }: CallTerms): Promise<RenewedLease> {
    must(
      isWholeNumber(ttlMs, minLeaseTtlMs, maxTtlMs),
      `The TTL of a lease must be a whole number of milliseconds, from ${minLeaseTtlMs} to one year.`,
    );
    const { requests } = this;
    const request = { method: 'POST', path: '/leases', query: { ttlMs } } as const;
    const send = (terms: CallTerms) => requests.send(request, LeaseGranted, terms);
    const { answer, sentAt } = await requests.untilClosed(given, (signal) =>
      keepTrying({ timeoutMs, signal }, send, requests.isWorthWaiting),
    );
    const lease = new RenewedLease(requests, answer, sentAt);
    if (requests.isClosed) {
      await lease[Symbol.asyncDispose]();
      throw closedError();
    }
    lease.signal.throwIfAborted();
    const renewals =
      this.#byTtl.get(ttlMs) ?? new Renewals(requests, ttlMs, () => this.#byTtl.delete(ttlMs));
    this.#byTtl.set(ttlMs, renewals);
    renewals.add(lease, sentAt);
    return lease;
  }

  /** Ends all leases. One under whose locks work has yet to stop is not revoked. */
  async close(): Promise<void> {
    const live = [...this.#byTtl.values()].flatMap(({ leases }) => [...leases]);
    await Promise.all(
      live.map(async (lease) => {
        const locks = [...lease.lockRequests];
        lease.end('has ended, because the client was closed.');
        if (locks.some(({ isWorking }) => isWorking)) return;
        // A release that came after the revocation would find its grant ended.
        for (const { hasWorked, releasing } of locks) if (hasWorked) await releasing;
        await lease[Symbol.asyncDispose]();
      }),
    );
  }
}
