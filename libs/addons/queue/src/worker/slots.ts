import { QuorateError } from '@quorate/client';
import { Attempt, type Outcome } from './attempt.js';
import type { Blame } from './blame.js';
import type { ClaimedJob } from './claims.js';
import type { WorkerContext } from './context.js';
import type { Endings } from './endings.js';
import type { JobHandler } from '../options.js';
import type { Presence } from './presence.js';

/** After handlers have blocked the event loop for this time in all, the next one waits until renewals had their turn. */
const maxBlockedMs = 250;

interface Parts {
  readonly presence: Presence;
  readonly endings: Endings;
  readonly blame: Blame;
  /** `room` has grown. */
  readonly onRoom: () => void;
}

/**
 * Runs claimed jobs. A job keeps its slot until its end is committed, so the next job sees its writes. But the next job may be
 * claimed as soon as the handler has ended, so that the end and the claim travel in one request.
 */
export class Slots<T> {
  /** From the claim until the end is committed. */
  readonly attempts = new Set<Attempt>();
  /** How many more jobs may be claimed. */
  room: number;
  readonly #unstarted = new Set<Attempt>();
  #blockedMs = 0;
  #isResting = false;

  constructor(
    private readonly context: WorkerContext,
    private readonly handler: JobHandler<T>,
    private readonly parts: Parts,
  ) {
    this.room = context.settings.concurrency;
  }

  /** Resolves when the attempt's end is committed, or cannot be. Call `startJobs` after the call, and after its end. */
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
    const { presence, blame } = this.parts;
    for (const attempt of this.#unstarted) {
      const mayStart = !settings.signal.aborted && !ended.aborted && !blame.isProgramRefused();
      // After a loss of the lock, another worker may have the job.
      if (!mayStart || attempt.job.fence !== presence.fence) {
        this.#unstarted.delete(attempt);
        attempt.abandon();
        continue;
      }
      const busy = this.attempts.size - this.#unstarted.size;
      if (this.#isResting || busy >= settings.concurrency) return;
      if (this.#blockedMs > maxBlockedMs) return void this.#rest();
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

  /** A renewal that is due leaves during the first round trip, and is answered during the second. */
  async #rest(): Promise<void> {
    const { presence } = this.parts;
    this.#isResting = true;
    await presence.check();
    await presence.check();
    this.#isResting = false;
    this.#blockedMs = 0;
    this.startJobs();
  }

  async #store({ running, former, fence }: ClaimedJob, outcome: Outcome): Promise<void> {
    const { endings, blame } = this.parts;
    if (outcome.type === 'returned') return endings.finish(running, outcome.writes);
    if (outcome.type !== 'interrupted' && (await blame.isOnJob(outcome, fence))) {
      return endings.fail(running, outcome.error);
    }
    return endings.giveBack(running, former);
  }
}
