import type { Client, Condition, Operation } from '@quorate/client';
import { type Deadline, warnOnce } from '@quorate/client/internals';
import { Groups } from './groups.js';
import { type Layout, mayHaveFailed } from './layout.js';
import { StoredJobs } from './stored-jobs.js';
import { withinTimeLimit } from './time-limit.js';

export interface AddResult {
  readonly id: string;
  /** False if the queue already has a job with this id. */
  readonly added: boolean;
  /** Only if nothing was added: whether the job with this id has failed. It then keeps the id until you retry or remove it. */
  readonly hasFailed?: boolean;
}

interface NewJob {
  readonly layout: Layout;
  readonly id: string;
  readonly writes: readonly Operation[];
}

/** All queues of a client share the pace and its limit, because an application may call `queue` for each job. */
const groupsByClient = new WeakMap<Client, Groups>();

export async function addJob(
  db: Client,
  { layout, id, writes }: NewJob,
  conditions: readonly Condition[] = [],
): Promise<AddResult> {
  const groups = groupsByClient.get(db) ?? new Groups(db, { timeoutMs: db.timeoutMs });
  groupsByClient.set(db, groups);
  const step = { job: layout.key('jobs', id), if: conditions, then: writes, ring: layout.ring() };
  return { id, added: await groups.run(step) };
}

/** Adds nothing if a job has the id. A failed job whose key `failed/ID` was deleted does not count. */
export async function addNamedJob(db: Client, job: NewJob): Promise<AddResult> {
  const key = job.layout.key('jobs', job.id);
  const result = await addJob(db, job, [{ key, exists: false }]);
  return result.added
    ? result
    : withinTimeLimit(db, (deadline) => addUnlessIdIsUsed(db, job, deadline));
}

/** The key of the job's data exists. It belongs to a job, or is left over from a failed job whose key `failed/ID` was deleted. */
async function addUnlessIdIsUsed(
  db: Client,
  { layout, id, writes }: NewJob,
  deadline: Deadline,
): Promise<AddResult> {
  const key = layout.key('jobs', id);
  const [failure, data] = await Promise.all([
    db.getEntry(layout.key('failed', id), deadline.terms()),
    db.getEntry(key, deadline.terms()),
  ]);
  if (failure !== null) {
    warnOnce(
      `A job was not added to the queue '${layout.name}', because a failed job has its id. Retry or remove the failed jobs.`,
    );
    return { id, added: false, hasFailed: true };
  }
  const found =
    data && mayHaveFailed(data) ? await new StoredJobs(db, layout).find(id, deadline) : null;
  if (found?.status === null) {
    const then = [{ type: 'remove', key } as const, ...writes, layout.ring()];
    const { succeeded } = await db.txn(
      { if: [{ key, index: found.data.index }], then },
      deadline.terms(),
    );
    if (succeeded) return { id, added: true };
  }
  return { id, added: false, hasFailed: false };
}
