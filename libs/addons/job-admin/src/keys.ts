// Recognises the keys that the two files `layout.ts` describe. It does not import those files, because the first script of the
// dashboard needs this one and must stay small. A test compares the patterns with the layouts.

const quoratePattern =
  /queues\/([^/]+)\/v1\/(?=bell$|(?:jobs|waiting|delayed|stalled|running|failed|workers)\/)/;
const bullmqPattern = /bullmq\/v1\/(?:queues\/((?:[^/%]|%25|%2F)+)\/)?/;
/** The first match counts, because the id of a job can look like a key. */
const eitherPattern = new RegExp(`${quoratePattern.source}|${bullmqPattern.source}`);

export interface QueueAddress {
  readonly kind: 'quorate' | 'bullmq';
  /** The prefix of the queue's client. */
  readonly prefix: string;
  /** The name of a queue of BullMQ begins with BullMQ's own prefix: `bull:mail`. */
  readonly name: string;
}

export interface FoundQueue extends QueueAddress {
  /** The keys of the queue's jobs begin with this. */
  readonly root: string;
}

/** Whether a key or a lock belongs to `quorate/queue` or to BullMQ, under any prefix of a client. */
export function isQueueKey(key: string): boolean {
  return eitherPattern.test(key);
}

/** Returns the queue to which a key belongs. Returns null for other keys, and for those that all of BullMQ's queues share. */
export function queueOfKey(key: string): FoundQueue | null {
  const match = eitherPattern.exec(key);
  if (match === null) return null;
  const [start, name, escapedName] = match;
  const prefix = key.slice(0, match.index);
  const root = prefix + start;
  if (name !== undefined) return { kind: 'quorate', prefix, name, root };
  if (escapedName === undefined) return null;
  return { kind: 'bullmq', prefix, name: decodeURIComponent(escapedName), root };
}
