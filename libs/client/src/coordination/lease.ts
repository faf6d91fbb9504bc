import { LeaseGranted, Removed } from '@quorate/contract';
import { hasCode, QuorateError } from '../error.js';
import { maxTimeoutMs } from '../routing/call.js';
import type { Requests } from './requests.js';

/** The share of the TTL that the client relies on. The rest covers clock drift and the time that work needs to stop. */
const trustedShare = 0.9;
const renewalsPerTtl = 4;
/** A lease that is not revoked in this time expires instead. */
const disposeTimeoutMs = 2000;

/** Renews itself until it is revoked or lost. Until then it keeps Node.js running, like an open server. */
export interface Lease extends AsyncDisposable {
  readonly id: number;
  readonly ttlMs: number;
  /** Aborts before the lease can expire, also if no node answers. The lease is then never renewed again. */
  readonly signal: AbortSignal;
  /** Ends the lease with its keys and locks. Disposing does the same, but leaves it to expire instead of rejecting. */
  revoke(): Promise<void>;
}

export class RenewedLease implements Lease {
  readonly id: number;
  readonly ttlMs: number;
  readonly #control = new AbortController();
  readonly signal: AbortSignal = this.#control.signal;
  /** The number of the latest request for a lock. */
  lockRequests = 0;
  readonly #requests: Requests;
  readonly #trustedMs: number;
  #trustedUntil = -Infinity;
  #lastFailure: QuorateError | undefined;
  #isRevoked = false;
  #renewal: ReturnType<typeof setTimeout>;
  #deadline: ReturnType<typeof setTimeout> | undefined;

  constructor(requests: Requests, { id, ttlMs }: LeaseGranted, sentAt: number) {
    this.id = id;
    this.ttlMs = ttlMs;
    this.#requests = requests;
    this.#trustedMs = Math.min(ttlMs, maxTimeoutMs) * trustedShare;
    this.#trustFrom(sentAt);
    this.#renewal = at(sentAt + this.renewalMs, () => void this.#renew());
  }

  get renewalMs(): number {
    return Math.min(this.ttlMs, maxTimeoutMs) / renewalsPerTtl;
  }

  /** Aborts the signal if it is due. After a pause of the process, other code may run before the timer does. */
  checkClock(): void {
    if (performance.now() >= this.#trustedUntil) this.#expire();
  }

  /** Aborts the signal and stops renewing. The message continues "The lease". */
  end(what: string, cause?: unknown): void {
    clearTimeout(this.#renewal);
    clearTimeout(this.#deadline);
    this.#control.abort(
      new QuorateError('lease-lost', `The lease ${this.id} ${what}`, { retryable: true, cause }),
    );
  }

  async revoke(terms: { timeoutMs?: number } = {}): Promise<void> {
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

  /** A renewal does not wait for the one before it, whose connection may be lost. */
  async #renew(): Promise<void> {
    this.#renewal = setTimeout(() => void this.#renew(), this.renewalMs);
    this.checkClock();
    const request = { method: 'POST', path: `/leases/${this.id}/renew` } as const;
    const terms = { signal: this.signal, timeoutMs: 2 * this.renewalMs };
    try {
      this.#trustFrom((await this.#requests.send(request, LeaseGranted, terms)).sentAt);
    } catch (error) {
      this.#lastFailure = error as QuorateError;
      if (hasCode(error, 'lease-not-found')) this.end('has ended in the cluster.', error);
    }
  }

  /** The cluster counts the TTL from some moment after the request was sent. Its answer may be much later. */
  #trustFrom(sentAt: number): void {
    if (this.signal.aborted) return;
    this.#lastFailure = undefined;
    this.#trustedUntil = Math.max(this.#trustedUntil, sentAt + this.#trustedMs);
    clearTimeout(this.#deadline);
    this.#deadline = at(this.#trustedUntil, () => this.#expire());
  }

  #expire(): void {
    const reason = this.#lastFailure ? ` (${this.#lastFailure.code})` : '';
    this.end(`could not be renewed in time${reason}.`, this.#lastFailure);
  }
}

function at(time: number, run: () => void): ReturnType<typeof setTimeout> {
  return setTimeout(run, Math.max(time - performance.now(), 0));
}
