import { withoutOrder } from '@quorate/client/internals';
import type { WorkerContext } from './context.js';
import { TransactionBatcher, type JobTransaction } from '../transaction-batcher.js';
import type { Failure } from '../layout.js';

const [minIntervalMs, maxIntervalMs] = [1000, 10 * 60 * 1000];
const maxOpenRemovals = 500;

/**
 * Removes the jobs that failed more than `keepMs` ago, until the worker ends. It uses no TTL, which would need room in a full store.
 */
export async function expireFailedJobs(context: WorkerContext, keepMs: number): Promise<void> {
  while (!context.ended.aborted) {
    await removeFailedBefore(context, Date.now() - keepMs).catch((error: unknown) =>
      context.interrupted(error),
    );
    await context.pause(Math.min(Math.max(keepMs / 10, minIntervalMs), maxIntervalMs));
  }
}

async function removeFailedBefore({ db, layout, callOptions }: WorkerContext, time: number) {
  const batcher = new TransactionBatcher(db, callOptions);
  const removals: JobTransaction[] = [];
  const send = () => Promise.all(removals.splice(0).map((removal) => batcher.run(removal)));
  for await (const entry of db.list(layout.key('failed'), withoutOrder(callOptions))) {
    const { key, index } = entry;
    const [failedAt] = entry.json() as Failure;
    if (failedAt > time) continue;
    const job = layout.key('jobs', layout.idIn(key));
    const then = [key, job].map((each) => ({ type: 'remove', key: each }) as const);
    if (removals.push({ job, if: [{ key, index }], then }) === maxOpenRemovals) await send();
  }
  await send();
}
