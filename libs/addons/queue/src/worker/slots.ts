import { QuorateError } from '@quorate/client';
import { Attempt, type Outcome } from './attempt.js';
import type { AttemptPolicy } from './attempt-policy.js';
import type { ClaimedJob } from './claims.js';
import type { WorkerContext } from './context.js';
import type { JobTransitions } from './job-transitions.js';
import type { JobHandler } from '../options.js';
import type { WorkerLock } from './worker-lock.js';

/** After handlers have blocked the event loop for this time in all, the next handler waits until the worker's lease can be renewed. */
const maxBlockedMs = 250;

interface Parts {
  readonly workerLock: WorkerLock;
  readonly transitions: JobTransitions;
  readonly policy: AttemptPolicy;
  /** Runs when the worker may claim a further job. */
  readonly onRoom: () => void;
}

/**
 * Runs claimed jobs. A job keeps its slot until its end is committed, so the next job sees its writes. But the next job may be
 * claimed as soon as the handler has ended, so that the end and the claim travel in one request.
 */
export class Slots<T> {
  /** Holds each attempt from its claim until its end is committed. */
  readonly attempts = new Set<Attempt>();
  /** How many more jobs may be claimed. */
  room: number;
  readonly #unstarted = new Set<Attempt>();
  #blockedMs = 0;
  #isWaitingForRenewal = false;

  constructor(
    private readonly context: WorkerContext,
    private readonly handler: JobHandler<T>,
    private readonly parts: Parts,
  ) {
    this.room = context.settings.concurrency;
  }

  /** Resolves when the attempt's end is committed, or storing it has failed. Call `startJobs` after calling this, and when it resolves. */
  async run(job: ClaimedJob): Promise<void> {
    const attempt = new Attempt(job);
    this.attempts.add(attempt);
    this.#unstarted.add(attempt);
    this.room--;
    const outcome = await attempt.outcome;
    const storing = this.#store(job, outcome);
    this.room++;
    this.parts.onRoom();
    await storing.catch((error: unknown) => this.context.interrupted(error));
    this.attempts.delete(attempt);
  }

  startJobs(): void {
    const { settings, ended } = this.context;
    const { workerLock, policy } = this.parts;
    for (const attempt of this.#unstarted) {
      const mayStart = !settings.signal.aborted && !ended.aborted && !policy.isProgramRefused();
      // After a loss of the lock, another worker may have the job.
      if (!mayStart || attempt.job.fence !== workerLock.fence) {
        this.#unstarted.delete(attempt);
        attempt.abandon();
        continue;
      }
      const busy = this.attempts.size - this.#unstarted.size;
      if (this.#isWaitingForRenewal || busy >= settings.concurrency) return;
      if (this.#blockedMs > maxBlockedMs) return void this.#waitForRenewal();
      this.#unstarted.delete(attempt);
      const startedAt = performance.now();
      attempt.start(this.handler, this.context);
      this.#blockedMs += performance.now() - startedAt;
    }
  }

  abandonAll(
    reason: unknown = new QuorateError('aborted', 'The worker stops, and gives the job back.'),
  ): void {
    this.#unstarted.clear();
    for (const attempt of this.attempts) attempt.abandon(reason);
  }

  /** Waits for two round trips. A renewal of the lease that is due is sent during the first, and answered during the second. */
  async #waitForRenewal(): Promise<void> {
    const { workerLock } = this.parts;
    this.#isWaitingForRenewal = true;
    await workerLock.check();
    await workerLock.check();
    this.#isWaitingForRenewal = false;
    this.#blockedMs = 0;
    this.startJobs();
  }

  async #store({ running, former, fence }: ClaimedJob, outcome: Outcome): Promise<void> {
    const { transitions, policy } = this.parts;
    if (outcome.type === 'returned') return transitions.finish(running, outcome.result);
    if (outcome.type !== 'interrupted' && (await policy.usesAttempt(outcome, fence))) {
      return transitions.fail(running, outcome.error);
    }
    return transitions.giveBack(running, former);
  }
}
