import { isDeepStrictEqual } from 'node:util';
import type { JobSchedulerJobOptions, RepeatableOptions } from 'bullmq';
import { checkNewJob, isFinished } from '../job-record.js';
import { store } from './add.js';
import type { QueueDraft } from './queue-draft.js';
import { refusals } from './refusals.js';
import {
  eraseScheduler,
  latestJobId,
  saveScheduler,
  type Scheduler,
  schedulerOf,
} from './scheduler-record.js';

// BullMQ computes the times of a cron pattern, and passes them in. The times of `every` are computed here.

/** With `every`, an upsert skips at most this many intervals that have a job already. */
const maxSkippedTimes = 32;

/** Replaces the scheduler, and its job if that has not started. Returns the id and the delay of the new job. */
export function upsertScheduler(
  queue: QueueDraft,
  given: Omit<Scheduler, 'iterations'>,
  jobOptions: JobSchedulerJobOptions,
): [string, number] {
  const former = schedulerOf(queue, given.id);
  const formerJob = former && queue.job(latestJobId(former));
  const isReplaced = formerJob && ['delayed', 'waiting', 'prioritized'].includes(formerJob.state);
  if (isReplaced) queue.erase(formerJob);

  const scheduler = { ...given, iterations: former?.iterations ?? 1 };
  const isTaken = () => queue.job(latestJobId(scheduler)) !== null;
  const every = Number(given.repeat.every);
  if (every) {
    const keepsInterval = former !== null && Number(former.repeat.every) === every;
    if (!keepsInterval) scheduler.next = firstTime(queue, given.repeat);
    else {
      scheduler.next = isReplaced
        ? former.next
        : timeAfter(queue, { ...scheduler, next: former.next });
    }
    for (let skipped = 0; skipped < maxSkippedTimes && isTaken(); skipped++) {
      scheduler.next += every;
    }
  } else if (isReplaced && isTaken()) scheduler.suffix = `-${scheduler.iterations}`;
  const keptOffset = isReplaced ? former.repeat.offset : undefined;
  const offset = given.repeat.offset ?? keptOffset ?? (every ? scheduler.next % every : 0);
  scheduler.repeat = { ...given.repeat, offset };
  if (isTaken()) throw every ? refusals.bothTimesTaken() : refusals.timeTaken();
  return [latestJobId(scheduler), schedule(queue, scheduler, jobOptions)];
}

/** Returns the id and the delay of the scheduler's present job, if it is stored with the given settings and that job has not finished. */
export function jobOfUnchanged(
  queue: QueueDraft,
  given: Omit<Scheduler, 'iterations'>,
): [string, number] | null {
  const stored = schedulerOf(queue, given.id);
  const job = stored && queue.job(latestJobId(stored));
  if (!job || isFinished(job)) return null;
  const offset = given.repeat.offset ?? stored.repeat.offset;
  // JSON drops the fields that are undefined, as it has done for the stored settings.
  const settings = JSON.stringify([{ ...given.repeat, offset }, given.data, given.opts]);
  if (!isDeepStrictEqual(JSON.parse(settings), [stored.repeat, stored.data, stored.opts])) {
    return null;
  }
  return [job.id, Math.max(stored.next - queue.now, 0)];
}

/** Adds the next job when the latest has started. Returns its id; null if another call has done that, or the scheduler is gone. */
export function advanceScheduler(
  queue: QueueDraft,
  { id, next }: Pick<Scheduler, 'id' | 'next'>,
  startedJobId: string | undefined,
  jobOptions: JobSchedulerJobOptions,
): string | null {
  const former = schedulerOf(queue, id);
  if (former === null || latestJobId(former) !== startedJobId) return null;
  const time = former.repeat.every ? timeAfter(queue, former) : next;
  const scheduler = { ...former, next: time, suffix: undefined, iterations: former.iterations + 1 };
  const jobId = latestJobId(scheduler);
  if (queue.job(jobId, 'probably missing') !== null) {
    queue.emit('duplicated', { jobId });
    return null;
  }
  schedule(queue, scheduler, jobOptions);
  return jobId;
}

export function removeScheduler(queue: QueueDraft, id: string): boolean {
  const scheduler = eraseScheduler(queue, id);
  const job = scheduler && queue.job(latestJobId(scheduler));
  if (job?.state === 'delayed') {
    queue.erase(job);
    queue.emit('removed', { jobId: job.id, prev: 'delayed' });
  }
  return scheduler !== null;
}

function firstTime({ now }: QueueDraft, repeat: RepeatableOptions): number {
  if (repeat.startDate) return Math.max(repeat.startDate, now);
  return repeat.offset ? timeAtOffset(now, repeat) : now;
}

/** Returns the time of the next job of an `every` scheduler. Times in the past are skipped. */
function timeAfter({ now }: QueueDraft, { next, repeat }: Scheduler): number {
  const time = next + Number(repeat.every);
  return time >= now ? time : timeAtOffset(now, repeat);
}

/** Returns the first time after now that lies `offset` after the start of an interval. */
function timeAtOffset(now: number, { every, offset }: RepeatableOptions): number {
  const time = now - (now % Number(every)) + (offset ?? 0);
  return time > now ? time : time + Number(every);
}

/** Stores the scheduler with its latest job, and returns the delay of that job. */
function schedule(queue: QueueDraft, scheduler: Scheduler, given: JobSchedulerJobOptions): number {
  const { repeat, data, next } = scheduler;
  const id = latestJobId(scheduler);
  const delay = Math.max(next - queue.now, 0);
  const opts = { ...given, repeat: { ...given.repeat }, jobId: id, delay };
  // BullMQ passes null for a missing offset.
  if (!opts.repeat.offset) delete opts.repeat.offset;
  const job = { id, name: repeat.name, data, opts, timestamp: queue.now };
  checkNewJob(job);
  saveScheduler(queue, scheduler);
  store(queue, { ...job, repeatJobKey: scheduler.id });
  return delay;
}
