import { isKeptResult, LockHolder, LockList, LockReleased } from '@quorate/contract';
import { hasCode, QuorateError } from '../error.js';
import { isTemporary } from '../failures/failure-kind.js';
import { retry } from '../failures/retry.js';
import type { CallOrder } from '../ordering/call-order.js';
import type { Place } from '../ordering/place.js';
import type { CallTerms } from '../routing/call.js';
import { Deadline } from '../time/deadline.js';
import { onAbort } from '../time/on-abort.js';
import { lockHeld } from './local-queues.js';
import type { HeldLock, WorkFailure } from './lock-handle.js';
import { holderRequest, lockIn } from './lock-names.js';
import { lostInCluster, type RenewedLease, type LeasedRequest } from './renewed-lease.js';
import type { Requests } from './requests.js';

/** A waiter asks again after this time and keeps its place. So no proxy times out, and a lost connection is noticed. */
const pollMs = 10_000;

/** One turn at a lock: the wait, the work and the release. */
export class LockRequest implements LeasedRequest {
  number = 0;
  hasWorked = false;
  isWorking = false;
  /** Why the lock or the place in its queue was lost, or may have been; null if it was not. */
  loss: QuorateError | null = null;
  releasing: Promise<QuorateError | null> | null = null;
  readonly #control = new AbortController();
  readonly #work: PromiseWithResolvers<void> = Promise.withResolvers();
  readonly running = this.#work.promise;
  readonly #stopListening: (() => void)[] = [];
  #needsNumber = true;
  #token = 0;
  /** The grant still held after the entry with this index. */
  #heldAt = 0;
  /** Separates the client's calls before the grant from those after it. */
  #grantMark = 0;
  /** The release waits here for the writes since the grant. */
  #afterWrites: Place | null = null;
  #attempts = { acquire: 0, release: 0 };

  constructor(
    private readonly requests: Requests,
    private readonly order: CallOrder,
    readonly name: string,
    readonly lease: RenewedLease,
    private readonly terms: CallTerms,
    /** How long to ask a store that has no room for the request. Such a caller is in no queue. */
    private readonly fullStoreMs = terms.timeoutMs,
  ) {
    lease.lockRequests.add(this);
    this.#follow(lease.signal, (reason) => this.#lose(reason as QuorateError));
    if (terms.signal) this.#follow(terms.signal, (reason) => this.#control.abort(reason));
  }

  /** Whether the cluster has surely ended the request. */
  get isReleased(): boolean {
    return !this.lease.lockRequests.has(this);
  }

  /** Waits for the lock. If it resolves, the caller must call `release`. */
  async acquire(value: string, waitMs: number): Promise<HeldLock> {
    try {
      this.#token = this.#heldAt = await this.#waitForGrant(value, waitMs);
      // The grant may have waited in a buffer while this process was paused.
      this.lease.checkClock();
      if (this.loss) throw this.loss;
    } catch (error) {
      await this.#release();
      throw error;
    }
    this.hasWorked = this.isWorking = true;
    this.#grantMark = this.order.mark;
    const token = this.#token;
    return { signal: this.#control.signal, token, fence: { lock: this.name, token } };
  }

  /**
   * Rejects with `lock-lost` if the grant was lost or, unless the work has failed, may have been.
   */
  async release(failure?: WorkFailure): Promise<void> {
    if (this.loss === null) {
      // The signal ends the work, but the next holder must still see the writes that it has begun.
      const terms = { timeoutMs: this.terms.timeoutMs, signal: undefined };
      this.#afterWrites = this.order.afterWritesSince(this.#grantMark, terms);
      if (this.#afterWrites !== null) await this.#afterWrites.result.catch(() => undefined);
    }
    this.isWorking = false;
    this.lease.checkClock();
    this.releasing = this.#release();
    this.#work.resolve();
    const doubt = await this.releasing;
    this.releasing = null;
    if (failure === undefined) this.loss ??= doubt;
    if (this.loss !== null) throw this.#lostError(this.loss, failure?.error);
  }

  checked(isHeld: boolean, index: number): void {
    // The release ends the grant as well.
    if (!this.isWorking) return;
    if (isHeld) this.#heldAt = Math.max(this.#heldAt, index);
    else this.#lose(grantEnded());
  }

  async #isHolder(terms: CallTerms): Promise<boolean> {
    const { answer } = await this.requests.send(holderRequest(this.name), LockList, terms);
    return lockIn(answer, this.name)?.token === this.#token;
  }

  /** Waits for the lock, and returns the fencing token. */
  async #waitForGrant(value: string, waitMs: number): Promise<number> {
    const wait = new Deadline(waitMs);
    let refusedAt: number | null = null;
    // A wait of 0 takes no place in the queue.
    const leftMs = () => Math.min(waitMs && wait.terms().timeoutMs, pollMs);
    const ask = (terms: CallTerms) => this.#ask(value, leftMs, terms);
    const mayRepeat = (error: unknown) => {
      const now = performance.now();
      // A full store ends the request that it refuses.
      const isRefused = isKeptResult((error as QuorateError).code);
      refusedAt = isRefused ? (refusedAt ?? now) : null;
      // A later request of the same lease has ended before this one arrived.
      const isOvertaken = hasCode(error, 'request-ended');
      this.#needsNumber = isRefused || isOvertaken;
      if (isOvertaken) return true;
      if (wait.leftMs === 0 || now >= (refusedAt ?? Infinity) + this.fullStoreMs) return false;
      return isTemporary(error) || hasCode(error, 'lock-waiting');
    };
    const terms = { timeoutMs: waitMs + this.terms.timeoutMs, signal: this.#control.signal };
    try {
      return await retry(ask, { ...terms, mayRepeat });
    } catch (error) {
      throw this.#notAcquired(error as QuorateError);
    } finally {
      wait.stop();
    }
  }

  async #ask(value: string, leftMs: () => number, given: CallTerms): Promise<number> {
    // A waiter that asks again is not paced, because it may hold the lock by now.
    const way = { effect: 'read', lane: this.#attempts.acquire === 0 ? 'lock' : null } as const;
    const terms = { ...given, waitMs: leftMs() };
    const { answer } = await this.requests.call(way, terms, (node, signal) => {
      this.#attempts.acquire++;
      // Requests are numbered when they are sent, because the end of a request also ends lower numbers that have yet to arrive.
      if (this.#needsNumber) this.number = ++this.lease.lastRequestNumber;
      this.#needsNumber = false;
      const query = {
        name: this.name,
        lease: this.lease.id,
        request: this.number,
        waitMs: leftMs(),
      };
      const request = { method: 'POST', path: '/locks', query, body: value || null } as const;
      return node.json(request, LockHolder, signal);
    });
    return answer.token;
  }

  #notAcquired(error: QuorateError): QuorateError {
    const { code, status, url } = error;
    if (code === 'lease-not-found') this.lease.end(lostInCluster, error);
    if (this.loss) return this.loss;
    if (code === 'lock-waiting' || code === 'lock-held') {
      return lockHeld(this.name, { status, url });
    }
    return error;
  }

  /**
   * Frees the lock or the place, also if the request for it is still under way. After the time limit it keeps trying,
   * because a live lease would hold the lock for ever.
   * @returns why it is not known whether the grant held until now; null if it is known
   */
  async #release(): Promise<QuorateError | null> {
    for (const stop of this.#stopListening) stop();
    this.#control.abort(new QuorateError('aborted', 'The lock was released.'));
    const { lease } = this;
    if (this.#attempts.acquire === 0) lease.lockRequests.delete(this);
    if (this.isReleased || lease.signal.aborted) return this.loss;
    try {
      return await this.#releaseAndJudge();
    } catch (cause) {
      const options = { signal: lease.signal, mayRepeat: isTemporary };
      retry((terms) => this.#sendRelease(terms), options).catch((error: unknown) =>
        lease.end(`was given up, because the lock '${this.name}' could not be released.`, error),
      );
      return unconfirmed(`Its release has failed (${(cause as QuorateError).code}).`, cause);
    }
  }

  async #releaseAndJudge(): Promise<QuorateError | null> {
    const { knowsEvictions } = this.lease;
    const isInQuestion = () => this.hasWorked && this.loss === null;
    // A waiter's place ends with its lease. A holder still has to learn whether its grant held.
    const signal = this.hasWorked ? undefined : this.lease.signal;
    const options = { timeoutMs: this.terms.timeoutMs, signal, mayRepeat: isTemporary };
    // Without the feature `evictions`, a cluster cannot say afterwards whether an operator or an earlier attempt has ended the grant.
    let isChecked = knowsEvictions || !isInQuestion();
    const release = async (terms: CallTerms) => {
      if (!isChecked && !(await this.#isHolder(terms))) this.loss = grantEnded();
      isChecked = true;
      return this.#sendRelease(terms);
    };
    const { existed, lastEviction = Infinity } = await retry(release, options);
    if (existed || !isInQuestion()) return null;
    if (this.#attempts.release === 1) return (this.loss = grantEnded());
    if (!knowsEvictions || lastEviction <= this.#heldAt) return null;
    return unconfirmed('An operator or the end of its lease may have come before its release.');
  }

  async #sendRelease(terms: CallTerms): Promise<LockReleased> {
    const query = { name: this.name, lease: this.lease.id, request: this.number };
    const request = { method: 'DELETE', path: '/locks', query } as const;
    const way = { effect: 'idempotent-write', lane: 'release' } as const;
    const { answer } = await this.requests.call(way, terms, (node, signal) => {
      this.#attempts.release++;
      return node.json(request, LockReleased, signal);
    });
    this.lease.lockRequests.delete(this);
    return answer;
  }

  #lose(reason: QuorateError): void {
    this.loss ??= reason;
    this.#afterWrites?.leave();
    this.#control.abort(reason);
  }

  #lostError(loss: QuorateError, errorOfWork: unknown): QuorateError {
    const what = loss.outcome === 'unknown' ? 'may have been lost' : 'was lost';
    const message = `The lock '${this.name}' ${what}. ${loss.message} The work, or a part of it, may have been done: check before you retry.`;
    const cause = errorOfWork ?? loss;
    return new QuorateError('lock-lost', message, { outcome: 'unknown', retryable: true, cause });
  }

  #follow(signal: AbortSignal, listener: (reason: unknown) => void): void {
    if (signal.aborted) listener(signal.reason);
    else this.#stopListening.push(onAbort(signal, () => listener(signal.reason)));
  }
}

function grantEnded(): QuorateError {
  return new QuorateError('lock-lost', 'The grant has ended in the cluster.');
}

function unconfirmed(reason: string, cause?: unknown): QuorateError {
  return new QuorateError('lock-lost', reason, { outcome: 'unknown', cause });
}
