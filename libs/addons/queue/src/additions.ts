import type { Client, Condition, Operation } from '@quorate/client';
import { type Deadline, warnOnce, withoutOrder } from '@quorate/client/internals';
import { TransactionBatcher } from './transaction-batcher.js';
import { type Layout, mayHaveFailed } from './layout.js';
import { StoredJobs } from './stored-jobs.js';
import { withinTimeLimit } from './time-limit.js';

export interface AddResult {
  readonly id: string;
  /** False if the queue already has a job with this id. */
  readonly added: boolean;
  /** Whether the job that already has this id has failed. A failed job keeps its id until you retry or remove it. Only set if nothing was added. */
  readonly hasFailed?: boolean;
}

interface NewJob {
  readonly layout: Layout;
  readonly id: string;
  readonly writes: readonly Operation[];
}

/**
 * All queues of a client share one batcher and its limits, because an application may call `queue`
 * anew for each job. Batches share a notification key, and must not wait for each other.
 */
const batchersByClient = new WeakMap<Client, TransactionBatcher>();

export async function addJob(
  db: Client,
  { layout, id, writes }: NewJob,
  conditions: readonly Condition[] = [],
): Promise<AddResult> {
  const batcher =
    batchersByClient.get(db) ??
    new TransactionBatcher(db, withoutOrder({ timeoutMs: db.timeoutMs }));
  batchersByClient.set(db, batcher);
  const transaction = {
    job: layout.key('jobs', id),
    if: conditions,
    then: writes,
    notification: layout.notify(),
  };
  return { id, added: await batcher.run(transaction) };
}

/** Adds a job whose id the user has chosen, unless another job has that id. */
export async function addNamedJob(db: Client, job: NewJob): Promise<AddResult> {
  const key = job.layout.key('jobs', job.id);
  const result = await addJob(db, job, [{ key, exists: false }]);
  return result.added
    ? result
    : withinTimeLimit(db, (deadline) => addUnlessIdIsUsed(db, job, deadline));
}

/** Runs when the key for the job's data exists. That key is replaced only if it is left over from a failed job whose key `failed/ID` was deleted. */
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
    const then = [{ type: 'remove', key } as const, ...writes, layout.notify()];
    const { succeeded } = await db.txn(
      { if: [{ key, index: found.data.index }], then },
      deadline.terms(),
    );
    if (succeeded) return { id, added: true };
  }
  return { id, added: false, hasFailed: false };
}
