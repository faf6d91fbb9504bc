import { closestTtl } from '@quorate/client/internals';
import { type JobRecord, type NewJob, numberOf } from '../job-record.js';
import type { QueueDraft } from './queue-draft.js';

/** The value of `deduplication/ID`. */
interface Holder {
  readonly jobId: string;
  /** Without this time, the job holds the id until it finishes. */
  readonly until?: number | undefined;
  /** With `keepLastIfActive`: the job that is added when the holder finishes. */
  readonly next?: NewJob | undefined;
}

export function holderOf(queue: QueueDraft, id: string): Holder | null {
  const key = queue.keys.key('deduplication', id);
  const holder = queue.draft.getJson(key, 'probably missing') as Holder | null;
  return (holder?.until ?? Infinity) > queue.now ? holder : null;
}

/** Returns the id of the job that takes the place of the new job; null if the new job is to be added. */
export function deduplicate(queue: QueueDraft, job: NewJob): string | null {
  const { deduplication, delay = 0 } = job.opts;
  if (!deduplication) return null;
  const { id, ttl, extend, replace, reschedule, keepLastIfActive } = deduplication;
  const newUntil = ttl && ttl > 0 && !keepLastIfActive ? queue.now + numberOf(ttl) : undefined;
  const holder = holderOf(queue, id);
  if (holder === null) {
    hold(queue, id, { jobId: job.id, until: newUntil });
    return null;
  }

  const until = extend && ttl ? newUntil : holder.until;
  const former = [replace, reschedule, keepLastIfActive].some(Boolean) && queue.job(holder.jobId);
  const announce = (jobId: string, deduplicatedJobId: string) =>
    queue.emit('deduplicated', { jobId, deduplicationId: id, deduplicatedJobId });
  if (replace && former && former.state === 'delayed') {
    queue.erase(former);
    queue.emit('removed', { jobId: former.id, prev: 'delayed' });
    announce(job.id, former.id);
    hold(queue, id, { jobId: job.id, until: newUntil === undefined ? undefined : until });
    return null;
  }
  if (keepLastIfActive && former && former.state === 'active') {
    hold(queue, id, { jobId: holder.jobId, next: job });
  } else if (replace) return holder.jobId;
  else if (until !== holder.until) hold(queue, id, { ...holder, until });
  announce(holder.jobId, job.id);
  if (reschedule && former && former.state === 'delayed') {
    former.delay = delay;
    queue.delayUntil(former, job.timestamp + delay);
  }
  return holder.jobId;
}

/** Frees the deduplication id of a finished job. Returns the job that `keepLastIfActive` has held back, if there is one. */
export function endDeduplication(queue: QueueDraft, job: JobRecord): NewJob | undefined {
  const id = job.opts.deduplication?.id;
  if (id === undefined) return undefined;
  queue.draft.preload(queue.keys.key('deduplication', id));
  const holder = holderOf(queue, id);
  return holder?.until === undefined && release(queue, id, job.id) ? holder?.next : undefined;
}

/** Frees the id if this job holds it. Without a job, frees it in any case. */
export function release(queue: QueueDraft, id: string, jobId?: string): boolean {
  const holder = holderOf(queue, id);
  const isReleased = holder !== null && (jobId === undefined || jobId === holder.jobId);
  if (isReleased) queue.draft.remove(queue.keys.key('deduplication', id));
  return isReleased;
}

function hold(queue: QueueDraft, id: string, holder: Holder): void {
  const lifetime =
    holder.until === undefined ? {} : { ttlMs: closestTtl(holder.until - queue.now) };
  queue.draft.setJson(queue.keys.key('deduplication', id), holder, lifetime);
}
