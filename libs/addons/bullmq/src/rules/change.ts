import type { FinishedStatus, JobProgress, RetryOptions } from 'bullmq';
import type { JobRecord } from '../job-record.js';
import { tellParentOfRetry } from './parent.js';
import type { QueueDraft } from './queue-draft.js';
import { refusals } from './refusals.js';

// Changes of a job that need no lock.

export function promoteById(queue: QueueDraft, id: string): void {
  const job = queue.job(id);
  if (job?.state !== 'delayed') throw refusals.otherState(id, 'delayed', 'promote');
  promote(queue, job);
}

export function promote(queue: QueueDraft, job: JobRecord): void {
  delete job.delay;
  endDelay(queue, job);
}

/** As with Redis, a job still shows its delay after `promoteJobs`. */
export function endDelay(queue: QueueDraft, job: JobRecord): void {
  queue.makeReady(job);
  queue.emit('waiting', { jobId: job.id, prev: 'delayed' });
}

export function changeDelay(queue: QueueDraft, id: string, delay: number): void {
  const job = queue.existingJob(id, 'changeDelay', 'delayed');
  job.delay = delay;
  queue.delayUntil(job, queue.now + Math.max(delay, 0));
}

export function changePriority(queue: QueueDraft, id: string, priority = 0, isFirst = false): void {
  const job = queue.existingJob(id, 'changePriority');
  job.priority = priority;
  if (job.state === 'waiting' || job.state === 'prioritized') queue.makeReady(job, isFirst);
  else queue.save(job);
}

export function changeData(queue: QueueDraft, id: string, data: string): void {
  const job = queue.existingJob(id, 'updateData');
  queue.setData(job, data);
  queue.save(job);
}

/** @param progress the new progress, as JSON */
export function changeProgress(queue: QueueDraft, id: string, progress: string): void {
  const job = queue.existingJob(id, 'updateProgress');
  job.progress = JSON.parse(progress) as JobProgress;
  queue.save(job);
  queue.emit('progress', { jobId: id, data: progress });
}

/** Lets one finished job run again, for `Job.retry`. */
export function retry(
  queue: QueueDraft,
  id: string,
  state: FinishedStatus,
  options: RetryOptions = {},
): void {
  const job = queue.existingJob(id, 'reprocessJob', state);
  if (options.resetAttemptsMade) delete job.attemptsMade;
  if (options.resetAttemptsStarted) delete job.attemptsStarted;
  reopen(queue, job, job.opts.lifo === true && !job.priority);
}

/** Lets a finished job run again. */
export function reopen(queue: QueueDraft, job: JobRecord, isFirst = false): void {
  tellParentOfRetry(queue, job);
  queue.emit('waiting', { jobId: job.id, prev: job.state });
  if (job.state === 'failed') delete job.failedReason;
  else delete job.returnvalue;
  delete job.processedOn;
  delete job.finishedOn;
  queue.makeReady(job, isFirst);
}
