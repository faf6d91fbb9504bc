import { maxNameBytes } from '@quorate/bullmq/internals';
import type { Client, ReadOptions } from '@quorate/client';
import { Access, hasCode, KeySearch } from '@quorate/client/internals';
import { type FoundQueue, queueOfKey } from './keys.js';

export type Reading = Pick<ReadOptions, 'consistency'>;

/** Every key of a queue of either kind contains this text. */
const partOfAllRoots = 'queues/';
const maxQueues = 200;
/**
 * The most requests for one prefix. A request ends after a large queue, or after 10,000 other keys.
 */
const maxRequests = 300;
const matchesInRequest = 200;
const restMsPerRequest = 2_000;

export interface FoundQueues {
  /** In the order of their keys. */
  readonly queues: readonly FoundQueue[];
  /** False if the search has reached a limit, so that there may be more queues. */
  readonly isComplete: boolean;
  /** How long to use this result before the next search. It grows with the work of the search. */
  readonly restMs: number;
}

/** Finds the queues that lie wholly under one of the prefixes. It skips their jobs, but examines all other keys. */
export async function findQueues(
  db: Client,
  prefixes: readonly string[],
  reading: Reading = {},
): Promise<FoundQueues> {
  const found = new Map<string, FoundQueue>();
  let requests = 0;

  /** Returns whether it has examined the whole prefix. */
  async function search(prefix: string): Promise<boolean> {
    let after: string | undefined;
    for (let left = maxRequests; left > 0; left--) {
      requests++;
      const { keys, next } = await readCandidates(db, { prefix, after, ...reading });
      for (const queue of keys.map(queueOfKey)) {
        if (!queue?.root.startsWith(prefix) || found.has(queue.root) || !hasValidName(queue)) {
          continue;
        }
        if (found.size === maxQueues) return false;
        found.set(queue.root, queue);
      }
      if (next === null) return true;
      // `0` sorts right after a slash, so this skips the rest of a queue.
      after = queueOfKey(next)?.root.replace(/\/$/, '0') ?? next;
    }
    return false;
  }

  let isComplete = true;
  for (const prefix of prefixes) {
    if (await search(prefix)) continue;
    isComplete = false;
    // However many other keys there are, still find the queues of a client that has exactly this prefix.
    await search(`${prefix}bullmq/`);
    await search(`${prefix}queues/`);
  }
  const queues = [...found.values()].sort((a, b) => (a.root < b.root ? -1 : 1));
  return { queues, isComplete, restMs: requests * restMsPerRequest };
}

/** The parts of a prefix that the client's token may read. If there are none, the prefix itself, so that the node explains its refusal. */
export async function readablePrefixes(db: Client, prefix = ''): Promise<string[]> {
  const access = await db.request({ path: '/access' }, Access).catch((error: unknown) => {
    // An embedded node's client has no token, and no such route.
    if (hasCode(error, 'not-found')) return null;
    throw error;
  });
  const parts = access?.limits?.read.filter((part) => part.startsWith(db.prefix + prefix)) ?? [];
  return parts.length > 0 ? parts.map((part) => part.slice(db.prefix.length)) : [prefix];
}

/** A key that was written by hand can have a name that the backend for BullMQ refuses. */
function hasValidName({ kind, name }: FoundQueue): boolean {
  const escaped = name.replace(/[%/]/g, encodeURIComponent);
  return kind === 'quorate' || new TextEncoder().encode(escaped).length <= maxNameBytes;
}

type Range = Reading & { readonly prefix: string; readonly after: string | undefined };

/** Keys that may belong to queues. `next` is the last examined key, or null at the end. */
async function readCandidates(db: Client, range: Range) {
  const relative = (key: string) => key.slice(db.prefix.length);
  const query = {
    ...range,
    prefix: db.prefix + range.prefix,
    after: range.after && db.prefix + range.after,
    contains: partOfAllRoots,
    limit: matchesInRequest,
  };
  const { items, next } = await db.request({ path: '/kv', query }, KeySearch);
  return { keys: items.map(({ key }) => relative(key)), next: next && relative(next) };
}
