import type { Fence } from '@quorate/contract';
import { must } from '../error.js';

/** You can pass this whole object as the options of a read or a write. */
export interface HeldLock {
  /**
   * Aborts in three cases: before the lease can expire, when the call's own `signal` aborts, and
   * when the lock is released. The work must then stop.
   * At the release, the reason has the code `aborted`.
   */
  readonly signal: AbortSignal;
  /** The fencing token. Each later holder has a higher one. */
  readonly token: number;
  /**
   * As an option of a write, or a condition of a transaction: this grant must still hold the lock.
   */
  readonly fence: Fence;
}

export type LockWork<T> = (lock: HeldLock) => T | Promise<T>;

/** A lock that you release yourself. `await using` does that at the end of its block. */
export interface AcquiredLock extends HeldLock, AsyncDisposable {
  /**
   * Aborts `signal`, and releases the lock. A repeated call has the result of the first.
   *
   * It first waits, at most for `timeoutMs`, for the writes that this client has begun since the
   * grant, on any key. Await the others yourself: an `update` whose function returns a promise, a
   * `removePrefix` of more than 1000 keys, and the calls of a queue. A backlog of unrelated updates
   * delays the release too, so give a busy key its own client from `connect`, or use `increment`.
   * @throws QuorateError `lock-lost` if the lock was or may have been lost before its release
   */
  readonly release: () => Promise<void>;
}

/** The work under a lock has thrown this error. */
export interface WorkFailure {
  readonly error: unknown;
}

/** Its methods are not enumerable, so the handle is valid as the options of a call. */
export class LockHandle implements AcquiredLock {
  readonly signal: AbortSignal;
  readonly token: number;
  readonly fence: Fence;
  readonly #release: (failure?: WorkFailure) => Promise<void>;
  #released: Promise<void> | undefined;

  constructor(
    { signal, token, fence }: HeldLock,
    release: (failure?: WorkFailure) => Promise<void>,
  ) {
    this.signal = signal;
    this.token = token;
    this.fence = fence;
    this.#release = release;
  }

  /** It is a getter, so that a caller may destructure the handle. */
  get release(): () => Promise<void> {
    return () => (this.#released ??= this.#release());
  }

  /** Like `release`, but a `lock-lost` gets the work's error as its cause. */
  releaseAfter(error: unknown): Promise<void> {
    return (this.#released ??= this.#release({ error }));
  }

  /**
   * The caller of an earlier `release` gets its error, so the end of the block does not repeat it.
   */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#released?.catch(() => undefined) ?? this.release();
  }
}

export function checkWork(work: unknown): void {
  must(
    typeof work === 'function',
    'Pass the work as a function. The lock is held while it runs. For a handle, call acquire.',
  );
}

/** Runs the work, and releases the lock. A lost lock replaces the work's result or error. */
export async function runUnder<T>(lock: LockHandle, work: LockWork<T>): Promise<T> {
  const { signal, token, fence } = lock;
  let result: T;
  try {
    result = await work({ signal, token, fence });
  } catch (error) {
    await lock.releaseAfter(error);
    throw error;
  }
  await lock.release();
  return result;
}
