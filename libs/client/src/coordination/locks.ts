import { maxLockValueBytes } from '@quorate/contract';
import { closedError, must, type QuorateError } from '../error.js';
import { checkContent } from '../keys/values.js';
import type { LockOptions } from '../options.js';
import type { CallTerms } from '../routing/call.js';
import { RenewedLease } from './lease.js';
import { defaultLeaseTtlMs, type Leases } from './leases.js';
import { lockPath, LockRequest, type LockWork } from './lock-request.js';
import type { Requests } from './requests.js';

const campaignPauseMs = 200;

/** Runs work under locks. */
export class Locks {
  readonly #open = new Set<LockRequest>();
  #isClosed = false;

  constructor(
    private readonly requests: Requests,
    private readonly leases: Leases,
  ) {}

  async lock<T>(
    name: string,
    work: LockWork<T>,
    options: LockOptions,
    terms: CallTerms,
  ): Promise<T> {
    checkArguments(name, work, options);
    return this.#run(await this.#request(name, options, terms), work, options);
  }

  /** Queues again after each loss. Only the first lease has a time limit, so that wrong settings are reported. */
  async campaign<T>(
    name: string,
    work: LockWork<T>,
    options: LockOptions,
    terms: CallTerms,
  ): Promise<T> {
    checkArguments(name, work, options);
    let request = await this.#request(name, options, terms);
    for (;;) {
      try {
        return await this.#run(request, work, options);
      } catch (error) {
        if (request.loss === null) throw error;
      }
      request = await this.#requestAgain(name, options, terms);
    }
  }

  /** Aborts all work and ends all leases. */
  close(): Promise<void> {
    this.#isClosed = true;
    const working = [...this.#open].filter(({ isWorking }) => isWorking);
    return this.leases.close(new Set(working.map(({ lease }) => lease)));
  }

  async #request(name: string, options: LockOptions, terms: CallTerms): Promise<LockRequest> {
    if (this.#isClosed) throw closedError();
    const lease =
      options.lease ?? (await this.leases.borrow(options.ttlMs ?? defaultLeaseTtlMs, terms));
    must(lease instanceof RenewedLease, 'The lease of a lock must be the result of lease().');
    return new LockRequest(this.requests, name, lease, terms);
  }

  async #requestAgain(name: string, options: LockOptions, terms: CallTerms): Promise<LockRequest> {
    for (;;) {
      try {
        return await this.#request(name, options, terms);
      } catch (error) {
        if (!(error as QuorateError).retryable) throw error;
      }
      await new Promise((resolve) => setTimeout(resolve, campaignPauseMs));
    }
  }

  async #run<T>(request: LockRequest, work: LockWork<T>, options: LockOptions): Promise<T> {
    const { value = '', waitMs = Infinity, lease: given } = options;
    this.#open.add(request);
    try {
      return await request.hold(await request.acquire(value, waitMs), work);
    } finally {
      this.#open.delete(request);
      const isReleased = await request.release();
      if (!given && isReleased) this.leases.giveBack(request.lease);
      else if (!given) await request.lease[Symbol.asyncDispose]();
    }
  }
}

function checkArguments(
  name: string,
  work: unknown,
  { value = '', waitMs = 0, lease, ttlMs }: LockOptions,
): void {
  lockPath(name);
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
