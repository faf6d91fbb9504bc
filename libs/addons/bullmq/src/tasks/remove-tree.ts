import { type Child, isFinished, type JobAddress, keyOfParent } from '../job-record.js';
import { Layout, type Link } from '../layout.js';
import type { QueueAccess } from '../queue-access.js';
import { isLocked } from '../rules/locks.js';
import type { QueueDraft } from '../rules/queue-draft.js';
import { refusals } from '../rules/refusals.js';
import { remove } from '../rules/remove.js';
import { isLatestOfScheduler } from '../rules/scheduler-record.js';

// A tree may be larger than a transaction. Parents are removed before their children, because a parent
// whose children are gone would start to run.

interface Descendant extends JobAddress {
  readonly isLocked: boolean;
}

/** Removes a job, and optionally its descendants. Returns false and removes nothing if a worker holds the lock of one of them. */
export async function removeTree(access: QueueAccess, id: string, withChildren: boolean) {
  const links: Link[] = ['unprocessed', 'processed', 'ignored', 'failed'];
  const descendants = withChildren ? await descendantsOf(access, id, links) : [];
  if (descendants.some((one) => one.isLocked)) return false;
  const isRemoved = await access.run((queue) => {
    const job = queue.job(id);
    if (job && isLatestOfScheduler(queue, job)) throw refusals.scheduled(id);
    if (job && isLocked(queue, job)) return false;
    if (job) remove(queue, job);
    return true;
  });
  if (isRemoved) await removeEach(access, descendants, true);
  return isRemoved;
}

/** Removes the descendants that have not run yet. Failed and active children stay, and so do their descendants. */
export async function removeUnprocessedChildren(access: QueueAccess, id: string): Promise<void> {
  await removeEach(access, await descendantsOf(access, id, ['unprocessed']), false);
}

async function removeEach(access: QueueAccess, jobs: JobAddress[], alsoFinished: boolean) {
  const removeOne = (queue: QueueDraft, id: string) => {
    const job = queue.job(id);
    if (job && !isLocked(queue, job) && (alsoFinished || !isFinished(job))) remove(queue, job);
  };
  for (const some of inThousands(jobs)) {
    await Promise.all(
      some.map(({ queue, id }) => access.run((q) => removeOne(q.queue(queue), id))),
    );
  }
}

/** Lists the descendants of a job, parents first. It skips the children of a locked job. */
async function descendantsOf(access: QueueAccess, id: string, links: Link[]) {
  const found = new Map<string, Descendant>();
  const parents = [{ keys: access.keys, job: await access.job(id) }];
  const visit = async ({ queue, id: childId }: Child, parentKey: string) => {
    const keys = new Layout(queue);
    const job = await access.job(childId, keys);
    // The id of a removed child may have been used again.
    if (!job || keyOfParent(job) !== parentKey || found.has(keys.jobKey(childId))) return;
    const isHeld =
      job.state === 'active' && (await access.run((any) => isLocked(any.queue(queue), job)));
    found.set(keys.jobKey(childId), { queue, id: childId, isLocked: isHeld });
    if (!isHeld) parents.push({ keys, job });
  };
  for (const { keys, job } of parents) {
    if (!job?.hasChildren) continue;
    const lists = links.map((link) => access.entries(keys.links(job.folder ?? '', link)));
    for (const some of inThousands((await Promise.all(lists)).flat())) {
      await Promise.all(some.map((link) => visit(link.json() as Child, keys.jobKey(job.id))));
    }
  }
  return [...found.values()];
}

function* inThousands<T>(items: readonly T[]): Generator<T[]> {
  for (let start = 0; start < items.length; start += 1000) yield items.slice(start, start + 1000);
}
