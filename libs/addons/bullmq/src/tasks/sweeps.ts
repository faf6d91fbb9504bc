import type { JobState } from 'bullmq';
import { isFinished, type JobRecord } from '../job-record.js';
import { Layout, reserveSuffix, states, trash } from '../layout.js';
import type { QueueAccess } from '../queue-access.js';
import { isLocked } from '../rules/locks.js';
import type { QueueDraft } from '../rules/queue-draft.js';
import { purge } from '../rules/remove.js';
import { isLatestOfScheduler } from '../rules/scheduler-record.js';
import { gapKeyOf, weightKeyOf } from '../steps/streams.js';
import { trimEvents } from './trim-events.js';

// Changes of many jobs. Each job is a step of its own, so workers continue meanwhile, and an interrupted call can be repeated.

/** Changes one job. Returns false if it has left the job unchanged. */
type Change = (queue: QueueDraft, job: JobRecord) => unknown;

/** Returns the ids of the changed jobs. */
export async function changeEach(access: QueueAccess, tickets: string[], change: Change) {
  const ids = await Promise.all(
    tickets.map((ticket) =>
      access.run((queue) => {
        const job = queue.jobWith(ticket);
        return job && change(queue, job) !== false ? [job.id] : [];
      }),
    ),
  );
  return ids.flat();
}

/** Changes the jobs of a state in order, up to the time `until` in their tickets. Returns the ids of the changed jobs. */
export async function sweep(
  access: QueueAccess,
  state: JobState,
  change: Change,
  { limit = Infinity, until = Infinity } = {},
): Promise<string[]> {
  const { keys } = access;
  const ids: string[] = [];
  // The count ends the loop, because producers and workers may add tickets faster than they are changed here.
  let unseen = (await access.read<number>(keys.key('counts', state))) ?? 0;
  if (unseen === 0) return ids;
  for await (const page of access.pages(keys.tickets(state))) {
    const tickets = page.filter((ticket) => keys.numberIn(ticket) <= until);
    unseen = tickets.length < page.length ? 0 : unseen - page.length;
    while (tickets.length > 0 && ids.length < limit) {
      ids.push(...(await changeEach(access, tickets.splice(0, limit - ids.length), change)));
    }
    if (unseen <= 0 || ids.length >= limit) break;
  }
  return ids;
}

export function purgeOlder(access: QueueAccess, state: JobState, time = Infinity, limit?: number) {
  const purgeIfOld: Change = (queue, job) => {
    const isOld = (job.finishedOn ?? job.processedOn ?? job.timestamp) <= time;
    const isNeeded = isLocked(queue, job) || (!isFinished(job) && isLatestOfScheduler(queue, job));
    if (isOld && !isNeeded) purge(queue, job);
    return isOld && !isNeeded;
  };
  const until = state === 'completed' || state === 'failed' ? time : Infinity;
  return sweep(access, state, purgeIfOld, { limit: limit ?? Infinity, until });
}

/** Removes the whole queue. A job that is added meanwhile is either removed or kept with all its keys. */
export async function obliterate(access: QueueAccess, force: boolean): Promise<void> {
  const { keys } = access;
  await access.run((queue) => {
    if (queue.meta().paused === undefined) throw new Error('Cannot obliterate non-paused queue');
    if (!force && queue.count('active') > 0) {
      throw new Error('Cannot obliterate queue with active jobs');
    }
  });
  for (const folder of ['schedule', 'schedulers', 'deduplication', 'metrics'] as const) {
    await access.removeAll(keys.key(folder));
  }
  for (const state of states) await sweep(access, state, purge);
  await trimEvents(access, 0);
  await access.run(({ draft }) => {
    draft.remove(gapKeyOf(keys.events));
    for (const key of [keys.meta, keys.limiter, keys.lastId, keys.root + reserveSuffix]) {
      draft.remove(key);
    }
    for (const key of [weightKeyOf(keys.events), ...states.map((one) => keys.key('counts', one))]) {
      if (draft.get(key) === '0') draft.remove(key);
    }
  });
}

/** Removes the logs and links of removed jobs. */
export async function emptyTrash(access: QueueAccess): Promise<void> {
  const limit = 32;
  for (let found = limit; found === limit;) {
    const folders = await access.entries(trash, { limit });
    await Promise.all(
      folders.map(async ({ key, value: queue }) => {
        await access.removeAll(new Layout(queue).key('attached', `${key.slice(trash.length)}/`));
        await access.run(({ draft }) => draft.remove(key));
      }),
    );
    found = folders.length;
  }
}
