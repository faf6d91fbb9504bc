import { LeaseGranted, maxTtlMs, minLeaseTtlMs } from '@quorate/contract';
import { closedError, isWholeNumber, must } from '../error.js';
import type { CallTerms } from '../routing/call.js';
import { onAbort } from '../routing/on-abort.js';
import type { Scope } from '../scope/scope.js';
import { keepTrying } from './keep-trying.js';
import { Renewals } from './renewals.js';
import { type LeasedRequest, RenewedLease } from './renewed-lease.js';
import type { Requests } from './requests.js';

export const defaultLeaseTtlMs = 10_000;

/** How long closing waits for work that it has aborted. The process may end next, and a lock would then stay for its TTL. */
const stopMs = 1000;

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

  /** Like `grant`, for a lease that ends when the scope closes. */
  async grantWithin(scope: Scope, ttlMs: number, terms: CallTerms): Promise<RenewedLease> {
    const lease = await scope.untilClosed(terms, (each) => this.grant(ttlMs, each));
    if (scope.isClosed) {
      await closeLease(lease);
      throw closedError();
    }
    const forget = scope.onClose(() => closeLease(lease));
    onAbort(lease.signal, forget);
    return lease;
  }

  /** Ends all leases. */
  async close(): Promise<void> {
    await Promise.all(
      [...this.#byTtl.values()].flatMap(({ leases }) => [...leases]).map(closeLease),
    );
  }
}

/** A lease under whose locks work has yet to stop is not revoked. */
async function closeLease(lease: RenewedLease): Promise<void> {
  const locks = [...lease.lockRequests];
  lease.end('has ended, because the client was closed.');
  if (!(await stopInTime(locks.filter(({ isWorking }) => isWorking)))) return;
  // A release that came after the revocation would find its grant ended.
  for (const { hasWorked, releasing } of locks) if (hasWorked) await releasing;
  await lease[Symbol.asyncDispose]();
}

function stopInTime(working: readonly LeasedRequest[]): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, stopMs, false);
    void Promise.all(working.flatMap(({ running }) => running ?? [])).then(() => {
      clearTimeout(timer);
      resolve(true);
    });
  });
}
