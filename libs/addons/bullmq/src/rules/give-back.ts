import type { MoveToDelayedOpts, ParentOptions } from 'bullmq';
import type { JobRecord } from '../job-record.js';
import { type Failure, noteFailure } from './failure.js';
import { checkLock, isLocked, ownJob } from './locks.js';
import { Parent } from './parent.js';
import type { QueueDraft } from './queue-draft.js';
import { refusals } from './refusals.js';
import { schedulerOf } from './scheduler-record.js';

// The ways in which an active job stops without having finished.

export interface ClaimedJob {
  readonly id: string;
  readonly token: string;
}

export function retryNow(
  queue: QueueDraft,
  claimed: ClaimedJob,
  isFirst: boolean,
  failure?: Failure,
): void {
  const job = ownJob(queue, claimed.id, 'retryJob', claimed.token);
  noteFailure(queue, job, failure);
  job.attemptsMade = (job.attemptsMade ?? 0) + 1;
  backToReady(queue, job, isFirst && !job.priority);
}

export function retryLater(
  queue: QueueDraft,
  claimed: ClaimedJob,
  { from, delay }: { from: number; delay: number },
  { skipAttempt, fieldsToUpdate }: MoveToDelayedOpts,
): void {
  const job = ownJob(queue, claimed.id, 'moveToDelayed', claimed.token);
  noteFailure(queue, job, fieldsToUpdate);
  if (!skipAttempt) job.attemptsMade = (job.attemptsMade ?? 0) + 1;
  job.delay = delay;
  queue.delayUntil(job, from + Math.max(delay, 0));
}

/** Returns an active job to the front of the queue, without counting an attempt. */
export function putBack(queue: QueueDraft, { id, token }: ClaimedJob): void {
  backToReady(queue, ownJob(queue, id, 'moveJobFromActiveToWait', token), true);
}

/** Returns false if there is nothing to wait for. The job then stays active. */
export function waitForChildren(
  queue: QueueDraft,
  claimed: ClaimedJob,
  child?: ParentOptions,
): boolean {
  const call = 'moveToWaitingChildren';
  const job = queue.existingJob(claimed.id, call);
  if (job.failedChildren) throw refusals.failedChildren(job.id, call);
  const parent = new Parent(queue, job);
  if (!(child ? parent.has('unprocessed', child) : parent.hasPendingChildren)) return false;
  checkLock(job, call, claimed.token);
  queue.move(job, 'waiting-children');
  queue.emit('waiting-children', { jobId: job.id, prev: 'active' });
  return true;
}

/** Takes an active job from its worker if the lock has expired. */
export function recoverIfStalled(queue: QueueDraft, job: JobRecord, maxStalls: number): boolean {
  if (isLocked(queue, job)) return false;
  job.stalledCounter = (job.stalledCounter ?? 0) + 1;
  if (job.stalledCounter > maxStalls && schedulerOf(queue, job.repeatJobKey) === null) {
    job.deferredFailure = 'job stalled more than allowable limit';
  }
  backToReady(queue, job, true, 0);
  queue.emit('stalled', { jobId: job.id });
  return true;
}

function backToReady(queue: QueueDraft, job: JobRecord, isFirst: boolean, priority?: number): void {
  queue.makeReady(job, isFirst, priority);
  queue.emit('waiting', { jobId: job.id, prev: 'active' });
}
