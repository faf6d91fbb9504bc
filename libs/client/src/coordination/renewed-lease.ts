import { type LeaseGranted, Removed } from '@quorate/contract';
import { hasCode, QuorateError } from '../error.js';
import type { CallTerms } from '../routing/call.js';
import { maxTimeoutMs } from '../time/pause.js';
import { type Instant, msSince } from './instant.js';
import type { Lease } from './lease.js';
import type { Requests } from './requests.js';

/** What the renewals and the end of a lease need of a request for a lock. */
export interface LeasedRequest {
  /** Identifies the request among those of its lease. */
  readonly number: number;
  readonly hasWorked: boolean;
  readonly isWorking: boolean;
  /** Resolves when the work has ended, and its release has begun. */
  readonly running: Promise<void>;
  /** The release while the call waits for it. Never rejects. */
  readonly releasing: Promise<unknown> | null;
  /** Takes the result of a check that began during the work, and has seen the entry at `index`. */
  checked(isHeld: boolean, index: number): void;
}

/** The share of the TTL that the client relies on. The rest covers clock drift and the time that work needs to stop. */
const trustedShare = 0.9;

/** Timers stand still while the machine is suspended, so the wall clock is read this often. */
const clockCheckMs = 250;

/** A lease that is not revoked in this time expires instead. */
export const disposeTimeoutMs = 2000;

/** For `RenewedLease.end`. A node gives the same answer for both causes. */
export const lostInCluster = 'has ended in the cluster, or the token may no longer use it.';

/** Knows how long the client can rely on a lease. `Renewals` extends that time. */
export class RenewedLease implements Lease {
  readonly id: number;
  readonly ttlMs: number;
  readonly #control = new AbortController();
  readonly signal: AbortSignal = this.#control.signal;
  /** Whether the cluster has recorded each eviction since the start of this lease. That needs the feature `evictions`. */
  readonly knowsEvictions: boolean;
  /** The requests that may hold a lock or wait for one. */
  readonly lockRequests = new Set<LeasedRequest>();
  lastRequestNumber = 0;
  /** The error of the latest renewal, unless one has succeeded since. */
  lastFailure: QuorateError | undefined;
  readonly #requests: Requests;
  #renewedAt: Instant;
  #isRevoked = false;
  #clockCheck: ReturnType<typeof setTimeout> | undefined;

  constructor(requests: Requests, { id, ttlMs, lastEviction }: LeaseGranted, sentAt: Instant) {
    this.id = id;
    this.ttlMs = ttlMs;
    this.knowsEvictions = lastEviction !== undefined;
    this.#requests = requests;
    this.#renewedAt = sentAt;
    this.#watchClock();
  }

  /** The cluster counts the TTL from some moment after the request was sent. Its answer may be much later. */
  renewed(sentAt: Instant): void {
    this.lastFailure = undefined;
    if (sentAt.steady > this.#renewedAt.steady) this.#renewedAt = sentAt;
  }

  /** Aborts the signal if it is due. After a pause of the process, other code may run before the timer does. */
  checkClock(): void {
    if (this.trustedMs > 0) return;
    // A renewal that the client has abandoned fails as `unreachable`, so the nodes' reports take precedence.
    const { delayCause } = this.#requests.router;
    const code = this.lastFailure && !delayCause ? ` (${this.lastFailure.code})` : '';
    this.end(`could not be renewed in time${code}.${delayCause}`, this.lastFailure);
  }

  /** Aborts the signal and stops renewing. The message continues "The lease". */
  end(what: string, cause?: unknown): void {
    clearTimeout(this.#clockCheck);
    this.#control.abort(
      new QuorateError('lease-lost', `The lease ${this.id} ${what}`, { retryable: true, cause }),
    );
  }

  async revoke(terms: Partial<CallTerms> = {}): Promise<void> {
    if (this.#isRevoked) return;
    this.end('was revoked.');
    try {
      await this.#requests.send({ method: 'DELETE', path: `/leases/${this.id}` }, Removed, terms);
    } catch (error) {
      if (!hasCode(error, 'lease-not-found')) throw error;
    }
    this.#isRevoked = true;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.revoke({ timeoutMs: disposeTimeoutMs }).catch(() => undefined);
  }

  /** How much longer the client can rely on the lease. */
  get trustedMs(): number {
    return Math.min(this.ttlMs, maxTimeoutMs) * trustedShare - msSince(this.#renewedAt);
  }

  #watchClock(): void {
    this.checkClock();
    if (this.signal.aborted) return;
    const ms = Math.min(this.trustedMs, clockCheckMs);
    this.#clockCheck = setTimeout(() => this.#watchClock(), ms);
  }
}
