import { closestTtl } from '@quorate/client/internals';
import type { JobRecord } from '../job-record.js';
import type { QueueDraft } from './queue-draft.js';
import { refusals } from './refusals.js';

// A job's lock is a key with a TTL. TTLs stand still while the cluster has no leader, so an outage stalls no job. When the
// lock has expired, others may take the job. Until they do, its worker can still renew the lock or finish the job.

/** With this token, BullMQ moves an active job whichever worker has it. */
const anyToken = '0';

export function lock(queue: QueueDraft, id: string, ms: number): void {
  queue.draft.set(queue.keys.key('locks', id), '', { ttlMs: closestTtl(ms) });
}

export function extendLock(queue: QueueDraft, id: string, token: string, ms: number): boolean {
  const isHeld = queue.job(id)?.token === token;
  if (isHeld) lock(queue, id, ms);
  return isHeld;
}

export function isLocked({ draft, keys }: QueueDraft, job: JobRecord): boolean {
  return job.state === 'active' && draft.get(keys.key('locks', job.id)) !== null;
}

export function checkLock(job: JobRecord, call: string, token = anyToken): void {
  const held = token === anyToken ? token : job.token;
  if (held === undefined) throw refusals.noLock(job.id, call);
  if (held !== token) throw refusals.otherLock(job.id, call);
  if (job.state !== 'active') throw refusals.otherState(job.id, 'active', call);
}

/** Returns the active job. Throws if the token does not hold its lock. */
export function ownJob(queue: QueueDraft, id: string, call: string, token?: string): JobRecord {
  const job = queue.existingJob(id, call);
  checkLock(job, call, token);
  return job;
}
