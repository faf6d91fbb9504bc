import type { JobsOptions, RepeatableOptions } from 'bullmq';
import type { JobRecord } from '../job-record.js';
import { sortable } from '../layout.js';
import type { QueueDraft } from './queue-draft.js';

/** The value of `schedulers/ID`. */
export interface Scheduler {
  readonly id: string;
  readonly repeat: RepeatableOptions;
  /** Each job of the scheduler gets this data and these options. */
  readonly data: string;
  readonly opts: JobsOptions;
  /** The time at which the scheduler's latest job is due. */
  readonly next: number;
  /** Is appended to the id of the latest job, if a promoted job already has the id for the same time. */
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

/** A scheduler's latest job adds the next job when it starts. So removing that job would end the scheduler. */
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
