import type { FinishedStatus, MetricsOptions } from 'bullmq';
import type { JobRecord } from '../job-record.js';
import { add } from './add.js';
import { endDeduplication } from './deduplication.js';
import { type Failure, noteFailure } from './failure.js';
import { checkLock, ownJob } from './locks.js';
import { countFinished } from './metrics.js';
import { Parent, tellParentOfFailure, tellParentOfResult } from './parent.js';
import type { QueueDraft } from './queue-draft.js';
import { refusals } from './refusals.js';
import { discard } from './remove.js';

const call = 'moveToFinished';

export interface FinishOptions {
  readonly id: string;
  readonly token: string;
  readonly keepsJob: boolean;
  readonly metrics: MetricsOptions | undefined;
}

/** @param result the processor's return value, as JSON */
export function complete(queue: QueueDraft, options: FinishOptions, result: string): void {
  const { id, token } = options;
  const job = queue.existingJob(id, call);
  if (new Parent(queue, job).hasPendingChildren) throw refusals.pendingChildren(id, call);
  if (job.failedChildren) throw refusals.failedChildren(id, call);
  checkLock(job, call, token);
  job.returnvalue = result;
  finish(queue, job, 'completed', options);
  queue.emit('completed', { jobId: id, returnvalue: result, prev: 'active' });
}

export function fail(queue: QueueDraft, options: FinishOptions, failure: Failure): void {
  const job = ownJob(queue, options.id, call, options.token);
  noteFailure(queue, job, failure);
  delete job.deferredFailure;
  finish(queue, job, 'failed', options);
  const { id: jobId, failedReason = '', attemptsMade = 0, opts } = job;
  queue.emit('failed', { jobId, failedReason, prev: 'active' });
  if (attemptsMade >= (opts.attempts ?? 0)) {
    queue.emit('retries-exhausted', { jobId, attemptsMade });
  }
}

/** Call this after a job has finished, if the worker got no next job. */
export function announceIfDrained(queue: QueueDraft): void {
  const hasJobs = (['active', 'waiting', 'prioritized'] as const).some((state) =>
    queue.draft.isAtLeast(queue.keys.key('counts', state), 1),
  );
  if (!hasJobs) queue.emit('drained');
}

function finish(
  queue: QueueDraft,
  job: JobRecord,
  state: FinishedStatus,
  options: FinishOptions,
): void {
  job.attemptsMade = (job.attemptsMade ?? 0) + 1;
  job.finishedOn = queue.now;
  const next = endDeduplication(queue, job);
  if (next) add(queue, { job: { ...next, timestamp: queue.now } });
  if (state === 'completed') tellParentOfResult(queue, job);
  else tellParentOfFailure(queue, job);
  if (options.keepsJob) queue.move(job, state);
  else discard(queue, job);
  if (options.metrics?.maxDataPoints) countFinished(queue, state, options.metrics.maxDataPoints);
}
