import type { JobsOptions, RepeatableOptions } from 'bullmq';
import type { JobRecord } from '../job-record.js';
import { sortable } from '../layout.js';
import type { QueueDraft } from './queue-draft.js';

/** The value of `schedulers/ID`. */
export interface Scheduler {
  readonly id: string;
  readonly repeat: RepeatableOptions;
  /** The template of its jobs. */
  readonly data: string;
  readonly opts: JobsOptions;
  /** When its latest job is due. */
  readonly next: number;
  /** Ends the id of its latest job, if a job that was promoted has the same time. */
  readonly suffix?: string | undefined;
  readonly iterations: number;
}

export function schedulerOf(queue: QueueDraft, id: string | undefined): Scheduler | null {
  if (id === undefined) return null;
  return queue.draft.getJson(queue.keys.key('schedulers', id)) as Scheduler | null;
}

export function latestJobId({ id, next, suffix = '' }: Scheduler): string {
  return `repeat:${id}:${next}${suffix}`;
}

/** The start of such a job adds the next job, so its removal would end the scheduler. */
export function isLatestOfScheduler(queue: QueueDraft, job: JobRecord): boolean {
  const scheduler = schedulerOf(queue, job.repeatJobKey);
  return scheduler !== null && latestJobId(scheduler) === job.id;
}

export function saveScheduler(queue: QueueDraft, scheduler: Scheduler): void {
  eraseScheduler(queue, scheduler.id);
  queue.draft.setJson(queue.keys.key('schedulers', scheduler.id), scheduler);
  queue.draft.set(keyInSchedule(queue, scheduler), '');
}

export function eraseScheduler(queue: QueueDraft, id: string): Scheduler | null {
  const scheduler = schedulerOf(queue, id);
  if (scheduler === null) return null;
  queue.draft.remove(queue.keys.key('schedulers', id));
  queue.draft.remove(keyInSchedule(queue, scheduler));
  return scheduler;
}

function keyInSchedule({ keys }: QueueDraft, { id, next }: Scheduler): string {
  return keys.key('schedule', `${sortable(next)}/${id}`);
}
