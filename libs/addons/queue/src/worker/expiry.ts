import type { WorkerContext } from './context.js';
import { Groups, type Step } from '../groups.js';
import type { Failure } from '../layout.js';

const [minIntervalMs, maxIntervalMs] = [1000, 10 * 60 * 1000];
const maxOpenRemovals = 500;

/**
 * Removes the jobs that failed more than `keepMs` ago, until the worker ends. A TTL would need room in a full store, and would stay on
 * the data of a job that an earlier release retries.
 */
export async function expireFailedJobs(context: WorkerContext, keepMs: number): Promise<void> {
  while (!context.ended.aborted) {
    await removeFailedBefore(context, Date.now() - keepMs).catch((error: unknown) =>
      context.interrupted(error),
    );
    await context.pause(Math.min(Math.max(keepMs / 10, minIntervalMs), maxIntervalMs));
  }
}

async function removeFailedBefore({ db, layout, terms }: WorkerContext, time: number) {
  const groups = new Groups(db, terms);
  const steps: Step[] = [];
  const send = () => Promise.all(steps.splice(0).map((step) => groups.run(step)));
  for await (const entry of db.list(layout.key('failed'), terms)) {
    const { key, index } = entry;
    const [failedAt] = entry.json() as Failure;
    if (failedAt > time) continue;
    const job = layout.key('jobs', layout.idIn(key));
    const then = [key, job].map((each) => ({ type: 'remove', key: each }) as const);
    if (steps.push({ job, if: [{ key, index }], then }) === maxOpenRemovals) await send();
  }
  await send();
}
