import { type Fence, Lock, LockHolder, Removed } from '@quorate/contract';
import { hasCode, must, QuorateError } from '../error.js';
import { checkKey } from '../keys/values.js';
import { type CallTerms, maxTimeoutMs } from '../routing/call.js';
import { onAbort } from '../routing/on-abort.js';
import type { RenewedLease } from './lease.js';
import type { Requests } from './requests.js';

/** A waiter asks again after this time and keeps its place. So no proxy times out, and a lost connection is noticed. */
const pollMs = 10_000;

export interface HeldLock {
  /** Aborts before the lease can expire, when the signal of the call does, and at the release. The work must then stop. */
  readonly signal: AbortSignal;
  /** The fencing token. Each later holder has a higher one. */
  readonly token: number;
  /** As an option of a write, or a condition of a transaction: this grant must still hold the lock. */
  readonly fence: Fence;
}

export type LockWork<T> = (lock: HeldLock) => T | Promise<T>;

export function lockPath(name: string): string {
  checkKey(name, 'name of a lock');
  // `fetch` resolves these in a path.
  must(!/^\.{0,2}$/.test(name), "The name of a lock cannot be empty, '.' or '..'.");
  return `/locks/${encodeURIComponent(name)}`;
}

/** One turn at a lock: `acquire`, `hold`, and in every case `release`. */
export class LockRequest {
  isWorking = false;
  /** Why the lock or the place in its queue was lost; null if it was not. */
  loss: QuorateError | null = null;
  readonly #path: string;
  readonly #control = new AbortController();
  readonly #stopListening: (() => void)[] = [];
  #number: number;

  constructor(
    private readonly requests: Requests,
    private readonly name: string,
    readonly lease: RenewedLease,
    private readonly terms: CallTerms,
  ) {
    this.#path = lockPath(name);
    this.#number = ++lease.lockRequests;
    this.#follow(lease.signal, (reason) => this.#lose(reason as QuorateError));
    if (terms.signal) this.#follow(terms.signal, (reason) => this.#control.abort(reason));
  }

  /** Waits for the lock, and returns the fencing token. */
  async acquire(value: string, waitMs: number): Promise<number> {
    const end = performance.now() + waitMs;
    for (;;) {
      try {
        // A wait of 0 takes no place in the queue.
        return await this.#ask(value, waitMs && Math.max(Math.ceil(end - performance.now()), 1));
      } catch (error) {
        // A later request of the same lease has ended before this one arrived.
        if (hasCode(error, 'request-ended')) this.#number = ++this.lease.lockRequests;
        else if (!hasCode(error, 'lock-waiting') || performance.now() >= end) {
          throw this.#notAcquired(error as QuorateError);
        }
      }
    }
  }

  /** Runs the work. If the lock was lost meanwhile, rejects with `lock-lost` when the work has ended. */
  async hold<T>(token: number, work: LockWork<T>): Promise<T> {
    // The grant may have waited in a buffer while this process was paused.
    this.lease.checkClock();
    if (this.loss) throw this.loss;
    const checks = setInterval(() => void this.#checkHolder(token), this.lease.renewalMs);
    const lock = { signal: this.#control.signal, token, fence: { lock: this.name, token } };
    this.isWorking = true;
    const [ending] = await Promise.allSettled([(async () => work(lock))()]);
    this.isWorking = false;
    clearInterval(checks);
    const error: unknown = ending.status === 'rejected' ? ending.reason : undefined;
    this.lease.checkClock();
    if (hasCode(error, 'lock-lost')) await this.#checkHolder(token);
    this.#throwIfLost(error);
    if (ending.status === 'rejected') throw error;
    return ending.value;
  }

  /**
   * Frees the lock or the place, also if the request for it is still under way. Resolves with whether that is confirmed.
   * If not, it goes on trying, because a live lease would hold the lock for ever.
   */
  async release(): Promise<boolean> {
    for (const stop of this.#stopListening) stop();
    this.#control.abort(new QuorateError('lock-lost', 'The lock was released.'));
    const { lease } = this;
    const request = {
      method: 'DELETE',
      path: this.#path,
      query: { lease: lease.id, request: this.#number },
    } as const;
    const send = (timeoutMs: number) =>
      this.requests.send(request, Removed, { signal: lease.signal, timeoutMs });
    try {
      await send(this.terms.timeoutMs);
      return true;
    } catch {
      send(maxTimeoutMs).catch((cause: unknown) =>
        lease.end(`was given up, because the lock '${this.name}' could not be released.`, cause),
      );
      return false;
    }
  }

  async #ask(body: string, leftMs: number): Promise<number> {
    const waitMs = Math.min(leftMs, pollMs);
    const query = { lease: this.lease.id, request: this.#number, waitMs };
    const timeoutMs = leftMs + this.terms.timeoutMs;
    const request = { method: 'POST', path: this.#path, query, body: body || null } as const;
    const terms = { signal: this.#control.signal, timeoutMs, waitMs };
    return (await this.requests.send(request, LockHolder, terms)).answer.token;
  }

  #notAcquired(error: QuorateError): QuorateError {
    if (error.code === 'lease-not-found') this.lease.end('has ended in the cluster.', error);
    if (this.loss) return this.loss;
    const { code, status, url } = error;
    if (code === 'lock-waiting' || code === 'lock-held') {
      const message = `The lock '${this.name}' is held. Nothing was changed. Wait longer, or try again later.`;
      return new QuorateError('lock-held', message, { retryable: true, status, url });
    }
    return error;
  }

  /** An operator can end a grant while its lease lives on. */
  async #checkHolder(token: number): Promise<void> {
    const terms = { signal: this.#control.signal, timeoutMs: this.lease.renewalMs };
    const isLost = await this.requests.send({ path: this.#path }, Lock, terms).then(
      ({ answer }) => answer.token !== token,
      (error: unknown) => hasCode(error, 'lock-not-held'),
    );
    if (isLost) this.#lose(new QuorateError('lock-lost', 'The grant has ended in the cluster.'));
  }

  #lose(reason: QuorateError): void {
    this.loss ??= reason;
    this.#control.abort(reason);
  }

  #throwIfLost(cause: unknown): void {
    if (this.loss === null) return;
    const message = `The lock '${this.name}' was lost. ${this.loss.message} A part of the work may have been done: check before you repeat it.`;
    throw new QuorateError('lock-lost', message, {
      outcome: 'unknown',
      retryable: true,
      cause: cause ?? this.loss,
    });
  }

  #follow(signal: AbortSignal, listener: (reason: unknown) => void): void {
    if (signal.aborted) listener(signal.reason);
    else this.#stopListening.push(onAbort(signal, () => listener(signal.reason)));
  }
}
