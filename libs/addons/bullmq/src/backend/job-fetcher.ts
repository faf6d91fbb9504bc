import { pause } from '@quorate/client/internals';
import type { JobJson, WorkerOptions } from 'bullmq';
import { LockRenewer } from '../live/lock-renewer.js';
import { withData } from '../queries/jobs.js';
import {
  claim,
  type Claim,
  defaultLockMs,
  maxConflictsWithPromotion,
  maxPromotedInClaim,
  promoteTicket,
} from '../rules/claim.js';
import { extendLock } from '../rules/locks.js';
import type { QueueDraft } from '../rules/queue-draft.js';
import type { Connection } from './connection.js';

/** A claim that is given up may still be applied, and its job would stall. So a worker that stops waits this long for the answer. */
const lastClaimMs = 2000;
/** A claim waits at most this long for the watch to start, because that start discards all listed tickets. */
const startMs = 1000;
/** Before it claims a new job, a process waits this long for each process that is ranked before it for that job. */
const headStartMs = 5;
const maxHeadStarts = 10;

type NextJob = [job: JobJson | null, id: string | null, limitedMs: number, dueTime: number];

/** Waits for jobs, claims them and renews their locks, for one worker. */
export class JobFetcher {
  readonly locks: LockRenewer;
  #isWatching = false;
  /** The number of jobs that are claimed, but not yet handed to BullMQ. */
  #undelivered = 0;
  #isPromoting = false;
  #hasWaited = false;
  /** The watcher's `unblockCount` when the last claim was blocked, or -1. A new claim is useless until that count changes. */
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
    // `getNextJob` must find a job that another process has just added. The watch may not have reported that job yet, so list again.
    if (!hasWaited && waiting.known.length === 0) waiting.forget();
    try {
      this.connection.signal.throwIfAborted();
      // A claim must not outlive its caller, or its job would stall. In a shutdown, `interrupt` ends it.
      const policy = { ...this.connection.access.retryPolicy, signal, limit: undefined };
      const access = this.connection.access.with(policy);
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

  /** Resolves when a claim may succeed, or with null after the time limit. `score` is the time from which BullMQ should claim. */
  async waitForJob(seconds: number): Promise<{ member: string; score: number } | null> {
    const { signal } = this.#waits;
    const watcher = this.watcher;
    const end = Date.now() + Math.round(seconds * 1000);
    const shouldWake = () => this.#hasWork() || watcher.nextDueTime < end;
    const isWoken = await watcher.waiters.until(shouldWake, seconds * 1000, signal);
    const { waiting, partitions } = watcher.tickets;
    const ranks = waiting.known.slice(0, 100).map((ticket) => partitions.rankFor(ticket));
    const headStarts = ranks.length > 0 ? Math.min(...ranks, maxHeadStarts) : 0;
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
    const result = claim(queue, tickets, token, this.options, conflicts);
    this.#blockedAt = result.type === 'blocked' ? unblockCount : -1;
    return result;
  }

  /** A claim promotes only a few due jobs. Call this before it to promote the others, so that the job with the highest priority starts first. */
  promoteManyDue(): void {
    const { keys } = this.connection.access;
    const { known } = this.watcher.tickets.delayed;
    const isDue = (ticket?: string) => ticket !== undefined && keys.numberIn(ticket) <= Date.now();
    if (this.#isPromoting || !isDue(known[maxPromotedInClaim])) return;
    this.#isPromoting = true;
    const due = known.slice(0, 1000).filter(isDue);
    const steps = due.map((ticket) =>
      this.connection.run((queue, conflicts) => {
        if (conflicts <= maxConflictsWithPromotion) promoteTicket(queue, ticket);
      }, 'work'),
    );
    // Errors are ignored here, because the claim meets the same cause and reports it.
    void Promise.allSettled(steps).then(() => (this.#isPromoting = false));
  }

  /** Converts a claim to BullMQ's form. It returns a job only after `before` has resolved. */
  async nextJobOf(result: Claim, before?: Promise<void>): Promise<NextJob> {
    if (result.type === 'limited') {
      // BullMQ sleeps when it learns of the rate limit. So it must first get the claimed jobs, which would otherwise lose their locks.
      do await pause(1, { realTime: true });
      while (this.#undelivered > 0);
      return [null, null, result.ms, 0];
    }
    if (result.type === 'job') {
      this.locks.claimed(result.job.id, result.job.token ?? '');
      this.connection.interruptedJobs.delete(result.job.id);
      this.#undelivered++;
      const ready = Promise.all([withData(this.connection.access, result.job), before]);
      const [job] = await ready.finally(() => this.#undelivered--);
      if (job) {
        this.connection.runningJobs.add({ id: job.id, token: result.job.token ?? '' });
        return [job, job.id, 0, 0];
      }
    }
    return [null, null, 0, this.#dueTime()];
  }

  get hasDelayedJobs(): boolean {
    return this.watcher.nextDueTime !== Infinity;
  }

  /** The first use starts the watch and the renewal of locks, so a backend that claims nothing runs neither. */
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
