import type { JobRecord } from '../job-record.js';
import { release } from './deduplication.js';
import { asChild, Parent } from './parent.js';
import type { QueueDraft } from './queue-draft.js';
import { refusals } from './refusals.js';

/** One step removes at most this many ancestors with a job. A higher ancestor keeps waiting, until it is removed itself. */
const maxAncestors = 10;

/** Removes a job that is no longer kept. Its parent stops waiting for it. */
export function discard(queue: QueueDraft, job: JobRecord): void {
  queue.erase(job);
  leaveParent(queue, job)?.releaseAfterRemoval();
}

/** Removes a job for `Job.remove`, and emits the event `removed`. */
export function remove(queue: QueueDraft, job: JobRecord): void {
  freeDeduplicationId(queue, job);
  discard(queue, job);
  queue.emit('removed', { jobId: job.id, prev: job.state === 'waiting' ? 'wait' : job.state });
}

/** Removes a job for `clean`, `drain` or `obliterate`. A parent in the same queue is removed with its last pending child. */
export function purge(queue: QueueDraft, job: JobRecord, ancestors = 0): void {
  freeDeduplicationId(queue, job);
  queue.erase(job);
  const parent = leaveParent(queue, job);
  if (!parent?.waitsForNothing) return;
  if (parent.queue !== queue) parent.releaseAfterRemoval();
  else if (ancestors < maxAncestors) purge(queue, parent.job, ancestors + 1);
}

/** Returns false if the parent did not wait for the job. */
export function separateFromParent(queue: QueueDraft, id: string, parentKey?: string): boolean {
  const call = 'removeChildDependency';
  const job = queue.existingJob(id, call);
  if (parentKey === undefined || (job.parent && Parent.of(queue, job) === null)) {
    throw refusals.noParent(parentKey, call);
  }
  const parent = leaveParent(queue, job);
  if (parent === null) return false;
  parent.releaseAfterRemoval();
  delete job.parent;
  queue.save(job);
  return true;
}

/** Removes the job's link from its parent. Returns the parent if it was waiting for the job. */
function leaveParent(queue: QueueDraft, job: JobRecord): Parent | null {
  const parent = Parent.of(queue, job);
  return parent?.unlink('unprocessed', asChild(queue, job)) ? parent : null;
}

function freeDeduplicationId(queue: QueueDraft, { id, opts }: JobRecord): void {
  if (opts.deduplication) release(queue, opts.deduplication.id, id);
}
