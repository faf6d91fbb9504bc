import type { ListedKey } from '@quorate/client';
import type { RoomShortage } from '@quorate/client/internals';
import { queueRootOf, queuesRoot, streamIn } from '../layout.js';
import type { QueueAccess } from '../queue-access.js';
import type { Draft } from '../steps/draft.js';
import { costOf } from '../steps/reserve.js';
import { streamOf, weightIn, weightKeyOf } from '../steps/streams.js';
import { oldestEvents } from './oldest-events.js';

/** The page size of the search for queues. One page covers several small queues, and the rest of a large queue is skipped. */
const keysInSearch = 100;

/** Removes the oldest events of one queue, and leaves at least this weight. Returns the removed weight. */
export async function trimEvents(access: QueueAccess, keptWeight: number): Promise<number> {
  const stream = access.keys.events;
  let removed = 0;
  let surplus = ((await access.read<number>(weightKeyOf(stream))) ?? 0) - keptWeight;
  for await (const events of oldestEvents(access, [stream])) {
    const old = events.filter(({ key }) => (surplus -= weightIn(key)) >= 0);
    const steps = old.map(({ key }) => access.run(({ draft }) => remove(draft, key, keptWeight)));
    for (const weight of await Promise.all(steps)) removed += weight;
    if (surplus <= 0) break;
  }
  return removed;
}

/** Removes the oldest events of all queues under a prefix, until the excess is free or only `keepBytes` are left. Yields the bytes that each round has freed. */
export async function* freeEvents(
  access: QueueAccess,
  prefix: string,
  { excessBytes, keepBytes }: RoomShortage,
): AsyncGenerator<number, void> {
  const bytesOf = ({ key, bytes }: ListedKey) =>
    costOf(access.store.db.prefix + key, { value: '' }) + bytes;
  // The total size is not known. So a key is removed only when enough newer keys have been listed.
  let listed: ListedKey[] = [];
  let listedBytes = 0;
  let freedBytes = 0;
  for await (const events of oldestEvents(access, await streamsUnder(access, prefix))) {
    listed = listed.concat(events);
    for (const event of events) listedBytes += bytesOf(event);
    const freedBefore = freedBytes;
    const steps: Promise<unknown>[] = [];
    for (const event of listed) {
      const bytes = bytesOf(event);
      if (freedBytes >= excessBytes || listedBytes - bytes < keepBytes) break;
      listedBytes -= bytes;
      freedBytes += bytes;
      steps.push(access.run(({ draft }) => remove(draft, event.key)));
    }
    listed = listed.slice(steps.length);
    await Promise.all(steps);
    yield freedBytes - freedBefore;
    if (freedBytes >= excessBytes) return;
  }
}

/** Returns the removed weight. That is 0 if another process has removed the key, or has trimmed the stream enough. */
function remove(draft: Draft, key: string, keptWeight?: number): number {
  const [weight, weightKey] = [weightIn(key), weightKeyOf(streamOf(key))];
  if (draft.get(key) === null) return 0;
  if (keptWeight !== undefined && !draft.isAtLeast(weightKey, keptWeight + weight)) return 0;
  draft.remove(key);
  draft.increment(weightKey, -weight);
  return weight;
}

/** Returns the event streams of all queues under a prefix, also of queues that no process uses any more. */
async function streamsUnder(access: QueueAccess, prefix: string): Promise<string[]> {
  const searched = prefix.length > queuesRoot.length ? prefix : queuesRoot;
  const queueRoots = new Set<string>();
  for (let after: string | undefined; ;) {
    const keys = await access.list(searched, { after, limit: keysInSearch });
    for (const queueRoot of keys.flatMap((key) => queueRootOf(key) ?? [])) {
      queueRoots.add(queueRoot);
    }
    const last = keys[keysInSearch - 1];
    if (last === undefined) return [...queueRoots].map(streamIn);
    // A tilde sorts after the first letter of each key in a queue's folder.
    after = queueRootOf(last)?.concat('~') ?? last;
  }
}
