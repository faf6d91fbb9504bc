import type { Lifetime } from '@quorate/client';
import { maxTtlMs } from '@quorate/contract';
import type { JobRecord } from '../job-record.js';
import type { QueueDraft } from './queue-draft.js';
import { refusals } from './refusals.js';

// A job's lock is a key with a TTL. TTLs stand still while the cluster has no leader, so an outage stalls no job.

/** With this token, BullMQ moves an active job whichever worker has it. */
const anyToken = '0';

export function lifetimeOf(ms: number): Lifetime {
  return { ttlMs: Math.min(Math.max(Math.ceil(ms), 1), maxTtlMs) };
}

export function lock(queue: QueueDraft, id: string, token: string, ms: number): void {
  if (token !== anyToken) queue.draft.set(queue.keys.key('locks', id), token, lifetimeOf(ms));
}

export function extendLock(queue: QueueDraft, id: string, token: string, ms: number): boolean {
  const isHeld = tokenOf(queue, id) === token;
  if (isHeld) lock(queue, id, token, ms);
  return isHeld;
}

export function isLocked(queue: QueueDraft, job: JobRecord): boolean {
  return job.state === 'active' && tokenOf(queue, job.id) !== null;
}

export function checkLock(queue: QueueDraft, job: JobRecord, call: string, token = anyToken): void {
  const held = token === anyToken ? token : tokenOf(queue, job.id);
  if (held === null) throw refusals.noLock(job.id, call);
  if (held !== token) throw refusals.otherLock(job.id, call);
  if (job.state !== 'active') throw refusals.otherState(job.id, 'active', call);
}

/** The active job, if the token holds its lock. */
export function ownJob(queue: QueueDraft, id: string, call: string, token?: string): JobRecord {
  const job = queue.existingJob(id, call);
  checkLock(queue, job, call, token);
  return job;
}

function tokenOf(queue: QueueDraft, id: string): string | null {
  return queue.draft.get(queue.keys.key('locks', id));
}
