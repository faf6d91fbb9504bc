import { maxLeaseLocks, maxLockValueBytes, Removed } from '@quorate/contract';
import { closedError, hasCode, must, type QuorateError } from '../error.js';
import { awaitAdvice } from '../failures/advice.js';
import { isTemporary } from '../failures/failure-kind.js';
import { retry } from '../failures/retry.js';
import { checkContent } from '../keys/values.js';
import type { LockOptions } from '../options.js';
import { Call, type CallTerms, type KnowsOutage } from '../routing/call.js';
import { withDeadline } from '../time/deadline.js';
import { defaultLeaseTtlMs, type Leases } from './leases.js';
import { LocalQueues } from './local-queues.js';
import { checkLockName, sendNamed } from './lock-names.js';
import { LockRequest, type LockWork } from './lock-request.js';
import { RenewedLease } from './renewed-lease.js';
import type { Requests } from './requests.js';

/**
 * The time limit of each call for a further lease of a campaign. Short calls would start the router's back-off again
 * and again.
 */
const outageTimeoutMs = 30_000;

/** How long a lease without locks waits for the next lock. The wait keeps Node.js running meanwhile. */
const spareMs = 100;

/** Runs work under locks. */
export class Locks {
  readonly #shared: SharedLeases;
  readonly #queues: LocalQueues;

  constructor(
    private readonly requests: Requests,
    private readonly leases: Leases,
  ) {
    this.#shared = new SharedLeases(leases, requests.router);
    this.#queues = new LocalQueues(requests.router);
    // No other node can renew the leases.
    requests.onNodeStopped(() => void this.close());
  }

  async lock<T>(
    name: string,
    work: LockWork<T>,
    options: LockOptions,
    terms: CallTerms,
  ): Promise<T> {
    checkArguments(name, work, options);
    const limits = { waitMs: options.waitMs ?? Infinity, signal: terms.signal };
    return this.#queues.run(name, limits, async (waitMs) => {
      const lease = await this.#leaseFor(options, terms);
      const request = new LockRequest(this.requests, name, lease, terms);
      return this.#run(request, work, { value: options.value, lease: options.lease, waitMs });
    });
  }

  /** Queues again after each loss. Only the first lease has a time limit, so that wrong settings are reported. */
  async campaign<T>(
    name: string,
    work: LockWork<T>,
    options: LockOptions,
    terms: CallTerms,
  ): Promise<T> {
    checkArguments(name, work, options);
    let firstLease: RenewedLease | null = await this.#leaseFor(options, terms);
    let request: LockRequest | null = null;
    const takeTurn = async ({ signal }: CallTerms) => {
      request = null;
      const lease =
        firstLease ?? (await this.#leaseFor(options, { timeoutMs: outageTimeoutMs, signal }));
      firstLease = null;
      request = new LockRequest(this.requests, name, lease, terms, Infinity);
      return this.#run(request, work, options);
    };
    // An error of the work ends the campaign, whatever it is about.
    const mayRepeat = (error: unknown) =>
      request?.hasWorked === true ? request.loss !== null : isTemporary(error);
    return this.requests.untilClosed(terms.signal, (signal) =>
      retry(takeTurn, { signal, mayRepeat }),
    );
  }

  async unlock(name: string, token: number | undefined, terms: CallTerms): Promise<Removed> {
    checkLockName(name);
    const request = { method: 'DELETE', path: '/lock-holders', query: { token } } as const;
    const { answer } = await this.requests.call('write', terms, (node, signal) =>
      sendNamed(node, name, request, Removed, signal),
    );
    return answer;
  }

  /** Aborts all work and ends all leases. */
  close(): Promise<void> {
    this.requests.close();
    this.#shared.close();
    return this.leases.close();
  }

  async #leaseFor({ lease, ttlMs }: LockOptions, terms: CallTerms): Promise<RenewedLease> {
    if (this.requests.isClosed) throw closedError();
    if (lease === undefined) return this.#shared.borrow(ttlMs ?? defaultLeaseTtlMs, terms);
    must(
      lease instanceof RenewedLease,
      `The lease of a lock must be the result of lease().${awaitAdvice(lease)}`,
    );
    return lease;
  }

  async #run<T>(request: LockRequest, work: LockWork<T>, options: LockOptions): Promise<T> {
    const { value = '', waitMs = Infinity, lease: given } = options;
    try {
      return await request.run(work, value, waitMs);
    } finally {
      if (!given) await this.#shared.giveBack(request.lease, request.isReleased);
    }
  }
}

function checkArguments(
  name: string,
  work: unknown,
  { value = '', waitMs = 0, lease, ttlMs }: LockOptions,
): void {
  checkLockName(name);
  must(typeof work === 'function', 'Pass the work as a function. The lock is held while it runs.');
  must(typeof value === 'string', 'The value of a lock must be a string.');
  checkContent('value of a lock', value, maxLockValueBytes);
  must(
    Number.isFinite(waitMs) ? waitMs >= 0 : waitMs === Infinity,
    'waitMs must be a number of milliseconds from 0.',
  );
  must(
    lease === undefined || ttlMs === undefined,
    'A lease has its own TTL. Use either lease or ttlMs.',
  );
}

interface Use {
  locks: number;
  /** False once it may hold a lock that no call wants. It then ends with its last lock. */
  takesLocks: boolean;
  spareTimer?: ReturnType<typeof setTimeout>;
}

/** The leases for locks whose callers have passed no lease. All locks with one TTL share a lease, as far as it has room. */
class SharedLeases {
  readonly #uses = new Map<RenewedLease, Use>();
  /** The callers that wait, for each TTL, while another caller asks for a lease. */
  readonly #waiting = new Map<number, Set<Call<void>>>();

  constructor(
    private readonly leases: Leases,
    private readonly router: KnowsOutage,
  ) {}

  /** The caller must give the lease back. */
  borrow(ttlMs: number, { timeoutMs, signal }: CallTerms): Promise<RenewedLease> {
    return withDeadline(timeoutMs, async (deadline) => {
      for (;;) {
        const lease = this.#take(ttlMs);
        if (lease !== null) return lease;
        const terms = deadline.terms(signal);
        const waiting = this.#waiting.get(ttlMs);
        if (waiting === undefined) return this.#grant(ttlMs, terms);
        const call = new Call<void>(terms);
        call.queuedFor = this.router;
        waiting.add(call);
        await call.result.finally(() => waiting.delete(call));
      }
    });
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
      // The signal and the time limit are those of one caller. The next caller may have more time.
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
