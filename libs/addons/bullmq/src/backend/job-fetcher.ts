import { pause } from '@quorate/client/internals';
import type { JobJson, WorkerOptions } from 'bullmq';
import { LockRenewer } from '../live/lock-renewer.js';
import { withData } from '../queries/jobs.js';
import {
  claim,
  type Claim,
  defaultLockMs,
  maxPromotedInClaim,
  promoteTicket,
} from '../rules/claim.js';
import { extendLock } from '../rules/locks.js';
import type { QueueDraft } from '../rules/queue-draft.js';
import type { Connection } from './connection.js';

/** A claim that is given up may still be applied, and its job would stall. So a worker that stops waits this long for the answer. */
const lastClaimMs = 2000;
/** The start of the watch discards all that was listed, so a claim waits this long for that start. */
const startMs = 1000;
/** The head start of each idle process that has a better right to a new job. */
const headStartMs = 5;
const maxHeadStarts = 10;

type NextJob = [job: JobJson | null, id: string | null, limitedMs: number, dueTime: number];

/** Waits for jobs, claims them and renews their locks, for one worker. */
export class JobFetcher {
  readonly locks: LockRenewer;
  #isWatching = false;
  /** The claimed jobs that BullMQ does not have yet. */
  #undelivered = 0;
  #isPromoting = false;
  #hasWaited = false;
  /** The watcher's unblockCount when the last claim was blocked. */
  #blockedAt = -1;
  #waits = new AbortController();
  #claims = new AbortController();

  constructor(
    private readonly connection: Connection,
    private readonly options: Partial<WorkerOptions>,
  ) {
    const lockMs = options.lockDuration ?? defaultLockMs;
    this.locks = new LockRenewer({
      lockMs,
      concurrency: options.concurrency ?? 1,
      renew: (id, token) => this.#renew(id, token, lockMs),
    });
  }

  /** Claims the next job. An error is reported to the application, and BullMQ gets no job. */
  async fetch(token: string): Promise<NextJob> {
    const { signal } = this.#claims;
    const interrupted = this.#waits.signal;
    const { waiting } = this.watcher.tickets;
    await this.watcher.waiters.until(() => this.watcher.hasStarted, startMs, interrupted);
    const hasWaited = this.#hasWaited;
    this.#hasWaited = false;
    if (interrupted.aborted || (hasWaited && !this.#hasWork())) {
      return this.nextJobOf({ type: 'empty' });
    }
    // `getNextJob` must find a job that another process has just added, of which the watch may not have told yet.
    if (!hasWaited && waiting.known.length === 0) waiting.forget();
    try {
      this.connection.signal.throwIfAborted();
      const access = this.connection.access.with({ ...this.connection.access.retryPolicy, signal });
      this.promoteManyDue();
      const step = (queue: QueueDraft, conflicts: number) => this.claim(queue, token, conflicts);
      const next = await this.nextJobOf(
        await this.locks.whileClaiming(this.connection.run(step, 'work', access)),
      );
      // Without a due time, BullMQ claims jobs for all its free slots before it starts any job or renews any lock.
      if (next[0] !== null) next[3] = Date.now();
      return next;
    } catch (error) {
      await this.connection.pauseAfterError(error, interrupted);
      return this.nextJobOf({ type: 'empty' });
    }
  }

  /** The score is the time from which BullMQ should claim. */
  async waitForJob(seconds: number): Promise<{ member: string; score: number } | null> {
    const { signal } = this.#waits;
    const watcher = this.watcher;
    const end = Date.now() + Math.round(seconds * 1000);
    const shouldWake = () => this.#hasWork() || watcher.nextDueTime < end;
    const isWoken = await watcher.waiters.until(shouldWake, seconds * 1000, signal);
    const { waiting, partitions } = watcher.tickets;
    const distances = waiting.known.slice(0, 100).map((ticket) => partitions.distanceTo(ticket));
    const headStarts = distances.length > 0 ? Math.min(...distances, maxHeadStarts) : 0;
    if (headStarts > 0) await pause(headStarts * headStartMs, { signal, realTime: true });
    this.#hasWaited = true;
    if (signal.aborted) return { member: '', score: Infinity };
    return isWoken ? { member: '', score: this.#hasWork() ? 0 : this.#dueTime() } : null;
  }

  extendLock(id: string, token: string, ms: number): Promise<boolean> {
    this.locks.started(id);
    return this.#renew(id, token, ms);
  }

  /** Ends the open waits at once, and the open claims after `lastClaimMs`. Later calls work as usual. */
  interrupt(): void {
    const claims = this.#claims;
    this.#waits.abort();
    this.#waits = new AbortController();
    this.#claims = new AbortController();
    const { signal } = this.connection;
    void pause(lastClaimMs, { signal, unref: true, realTime: true }).then(() => claims.abort());
  }

  claim(queue: QueueDraft, token: string, conflicts: number): Claim {
    const { tickets, unblockCount } = this.watcher;
    if (conflicts > 0) tickets.partitions.noteConflict();
    const result = claim(queue, tickets, token, this.options);
    this.#blockedAt = result.type === 'blocked' ? unblockCount : -1;
    return result;
  }

  /** Call this before a claim, so that priorities also hold among more due jobs than a claim can promote. */
  promoteManyDue(): void {
    const { keys } = this.connection.access;
    const { known } = this.watcher.tickets.delayed;
    const isDue = (ticket?: string) => ticket !== undefined && keys.numberIn(ticket) <= Date.now();
    if (this.#isPromoting || !isDue(known[maxPromotedInClaim])) return;
    this.#isPromoting = true;
    const due = known.slice(0, 1000).filter(isDue);
    const steps = due.map((ticket) =>
      this.connection.run((queue) => promoteTicket(queue, ticket), 'work'),
    );
    // The claim reports what has made these steps fail.
    void Promise.allSettled(steps).then(() => (this.#isPromoting = false));
  }

  /** @param before work that must end before BullMQ gets the answer */
  async nextJobOf(result: Claim, before?: Promise<void>): Promise<NextJob> {
    if (result.type === 'limited') {
      // BullMQ sleeps when it hears of the limit. A job that it got later would wait with it, and lose its lock.
      do await pause(1, { realTime: true });
      while (this.#undelivered > 0);
      return [null, null, result.ms, 0];
    }
    if (result.type === 'job') {
      this.locks.claimed(result.job.id, result.job.token ?? '');
      this.#undelivered++;
      const ready = Promise.all([withData(this.connection.access, result.job), before]);
      const [job] = await ready.finally(() => this.#undelivered--);
      if (job) return [job, job.id, 0, 0];
    }
    return [null, null, 0, this.#dueTime()];
  }

  get hasDelayedJobs(): boolean {
    return this.watcher.nextDueTime !== Infinity;
  }

  /** The watch and the renewals begin with the first claim. */
  get watcher() {
    const { watcher } = this.connection.queue;
    if (this.#isWatching) return watcher;
    this.#isWatching = true;
    watcher.useUntil(this.connection.signal);
    if (!this.options.skipLockRenewal) void this.locks.renewUntil(this.connection.signal);
    return watcher;
  }

  #renew(id: string, token: string, ms: number): Promise<boolean> {
    const access = this.connection.queue.forRenewals.with(this.connection.access.retryPolicy);
    return access.run((queue) => extendLock(queue, id, token, ms));
  }

  #dueTime(): number {
    return this.hasDelayedJobs ? this.watcher.nextDueTime : 0;
  }

  #hasWork(): boolean {
    const { mayHaveWaitingJob, unblockCount, nextDueTime } = this.watcher;
    return nextDueTime <= Date.now() || (mayHaveWaitingJob && unblockCount !== this.#blockedAt);
  }
}
