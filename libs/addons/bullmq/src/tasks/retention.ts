import type { FinishedStatus, KeepJobs } from 'bullmq';
import { numberOf } from '../job-record.js';
import type { QueueAccess } from '../queue-access.js';
import { discard } from '../rules/remove.js';
import { BackgroundTask } from './background-task.js';
import { changeEach } from './sweeps.js';

/** Which finished jobs stay. `limit` is the most jobs that one run removes for their age. */
export interface Keep {
  readonly count: number;
  readonly ageMs: number;
  readonly limit: number;
}

export const removalOptions = { completed: 'removeOnComplete', failed: 'removeOnFail' } as const;

const maxInOneRun = 1000;
/** In a busy queue, a worker waits for the removal only if the count or the age exceeds its limit by this factor. */
const tolerance = 1.1;
const busyMs = 100;
const minListedForAge = 32;

type Option = boolean | number | KeepJobs | null | undefined;

/**
 * @param ofJob the job's `removeOnComplete` or `removeOnFail`. A stored job has null in place of Infinity.
 * @param ofWorker applies only if the job lacks the option, as on Redis
 */
export function keepOf(ofJob: Option, ofWorker?: Option): Keep {
  const option = ofJob === undefined ? ofWorker : ofJob;
  const given: { count?: number; age?: number; limit?: number } =
    typeof option === 'object' ? (option ?? {}) : { count: option === true ? 0 : countIn(option) };
  const [count, age] = [given.count ?? -1, given.age ?? Infinity];
  const limit = given.limit ?? maxInOneRun;
  return { count: count < 0 ? Infinity : numberOf(count), ageMs: age * 1000, limit };
}

export function isForEver({ count, ageMs }: Keep): boolean {
  return count === Infinity && ageMs === Infinity;
}

function countIn(option: unknown): number {
  return typeof option === 'number' ? option : -1;
}

/** Removes the oldest finished jobs of one state. It runs apart from the step that finishes a job, because all workers would conflict there. */
export class Retention {
  readonly task = new BackgroundTask(() => this.#removeOldest());
  #keep = keepOf(false);
  /** A lower bound for the time at which the oldest stored job has finished. */
  #oldest = -Infinity;
  #requestedAt = -Infinity;
  #listedForAge = maxInOneRun;

  constructor(
    private readonly access: QueueAccess,
    private readonly state: FinishedStatus,
  ) {}

  /** Call this after a job has finished. Never rejects. */
  async apply(keep: Keep): Promise<void> {
    // A clock may have been set back, so this job can be older than all that were listed.
    this.#oldest = Math.min(this.#oldest, Date.now());
    if (keep.count === 0 || !this.#exceeds(keep, 1)) return;
    this.#keep = keep;
    const run = this.task.request();
    const isBusy = Date.now() - this.#requestedAt < busyMs;
    this.#requestedAt = Date.now();
    if (!isBusy || this.#exceeds(keep, tolerance)) await run;
  }

  get #countKey(): string {
    return this.access.keys.key('counts', this.state);
  }

  get #count(): number {
    return Number(this.access.store.cache.get(this.#countKey)?.value ?? 0);
  }

  #exceeds({ count, ageMs }: Keep, factor: number): boolean {
    const isTooOld = ageMs !== Infinity && Date.now() - this.#oldest >= ageMs * factor;
    return isTooOld || this.#count > count * factor;
  }

  async #removeOldest(): Promise<void> {
    const { access } = this;
    const { count, ageMs, limit } = this.#keep;
    const until = Date.now() - ageMs;
    const surplus = Math.max(Math.ceil(this.#count - count), 0);
    const listed = Math.min(surplus + (ageMs === Infinity ? 0 : this.#listedForAge), maxInOneRun);
    const tickets = await access.list(access.keys.tickets(this.state), { limit: listed });
    const times = tickets.map((ticket) => access.keys.numberIn(ticket));
    const tooOld = Math.min(times.filter((time) => time <= until).length, limit);
    const chosen = tickets.slice(0, Math.max(surplus, tooOld));
    await changeEach(access, chosen, (queue, job) => {
      // Another process may have removed the surplus meanwhile.
      const isOld = (job.finishedOn ?? 0) <= until;
      if (isOld || queue.draft.isAtLeast(this.#countKey, Math.floor(count) + 1)) {
        discard(queue, job);
      }
    });
    this.#listedForAge = 2 * tooOld + minListedForAge;
    this.#oldest = times[chosen.length] ?? times.at(-1) ?? this.#oldest;
  }
}
