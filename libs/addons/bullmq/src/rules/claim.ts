import type { WorkerOptions } from 'bullmq';
import type { JobRecord } from '../job-record.js';
import { promote } from './change.js';
import { countStart, isMaxed, limitedMs, rateLimitOf } from './limits.js';
import { lock } from './locks.js';
import type { QueueDraft } from './queue-draft.js';

export const defaultLockMs = 30_000;
/** These two limits keep a claim within one transaction, also if the same step finishes the previous job. */
export const maxPromotedInClaim = 8;
const maxOutdatedTickets = 24;
/** One conflict may come from an outdated cache. After more, a faster worker is probably promoting each due job first. */
export const maxConflictsWithPromotion = 1;

/** The tickets that a worker knows of, in the order in which it should take them. Some may be outdated. */
export interface Tickets {
  due(queue: QueueDraft): Iterable<string>;
  /** @param isStrict whether the worker must take the first job, even if other workers want that job too */
  ready(queue: QueueDraft, isStrict: boolean): Iterable<string>;
}

export type Claim =
  | { readonly type: 'job'; readonly job: JobRecord }
  | { readonly type: 'limited'; readonly ms: number }
  /** `blocked`: the queue is paused, or has as many active jobs as it allows. */
  | { readonly type: 'blocked' | 'empty' };

export function claim(
  queue: QueueDraft,
  tickets: Tickets,
  token: string,
  worker: Partial<WorkerOptions>,
  conflicts = 0,
): Claim {
  if (conflicts <= maxConflictsWithPromotion) promoteDue(queue, tickets);
  const meta = queue.meta();
  const rateLimit = rateLimitOf(meta, worker.limiter);
  const ms = rateLimit ? limitedMs(queue, rateLimit.max) : 0;
  if (ms > 0) return { type: 'limited', ms };
  if (meta.paused !== undefined || isMaxed(queue, meta)) return { type: 'blocked' };

  const job = firstJob(queue, tickets.ready(queue, (rateLimit ?? meta.concurrency) !== undefined));
  if (job === null) return { type: 'empty' };
  // A job with a deferred failure does not run.
  if (rateLimit && job.deferredFailure === undefined) countStart(queue, rateLimit);
  job.token = token;
  job.processedOn = queue.now;
  job.processedBy = worker.name ?? job.processedBy;
  job.attemptsStarted = (job.attemptsStarted ?? 0) + 1;
  queue.move(job, 'active');
  lock(queue, job.id, worker.lockDuration ?? defaultLockMs);
  queue.emit('active', { jobId: job.id, prev: 'waiting' });
  return { type: 'job', job };
}

export function promoteDue(queue: QueueDraft, tickets: Tickets): void {
  let promoted = 0;
  for (const ticket of tickets.due(queue)) {
    promoteTicket(queue, ticket);
    if (++promoted === maxPromotedInClaim) break;
  }
}

export function promoteTicket(queue: QueueDraft, ticket: string): void {
  const job = queue.jobWith(ticket);
  if (job) promote(queue, job);
}

function firstJob(queue: QueueDraft, tickets: Iterable<string>): JobRecord | null {
  let outdated = 0;
  for (const ticket of tickets) {
    const job = queue.jobWith(ticket);
    if (job !== null || ++outdated === maxOutdatedTickets) return job;
  }
  return null;
}
