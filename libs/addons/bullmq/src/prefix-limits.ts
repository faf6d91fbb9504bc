import type { CallOptions, Client, PrefixLimitList } from '@quorate/client';
import { hasCode, isOutage, isRefusal } from '@quorate/client/internals';
import { isPrefixOfQueues, queuesRoot, root } from './layout.js';
import { trackLoweredLimits } from './lowered-limits.js';
import { proxyPassesWrites } from './proxy.js';

/** The client retries a proxy's 404 until the call times out, so the first attempt is short. */
const firstAttemptMs = 1000;
/** How long a client leaves the route alone after a proxy has blocked it. */
const blockedMs = 60_000;
/** The same after any other failure, which may come from a busy node. */
const failedMs = 5000;
const blockedUntil = new WeakMap<Client, number>();

/** A limit on a prefix that contains whole queues. */
export interface QueueLimit {
  /** The limited prefix, without the prefix of the client. It is empty if the limit contains all keys of the client. */
  readonly prefix: string;
  readonly fullPrefix: string;
  readonly usedBytes: number;
  readonly limitBytes: number;
}

export interface Limits {
  /** The limits that also contain the keys which all queues share. */
  readonly aboveQueues: QueueLimit[];
  readonly ofQueues: QueueLimit[];
  /** The smallest of the quota and of all limits that affect a queue. undefined if the nodes report none. */
  readonly smallestBytes: number | undefined;
}

/** The result if the route is forbidden, missing or failing. The store still enforces its limits. */
export const unreadableLimits: Limits = { aboveQueues: [], ofQueues: [], smallestBytes: undefined };

/** Reads the limits that affect BullMQ's queues. This is cheap, because the node visits no key. */
export async function readLimits(db: Client, options: CallOptions): Promise<Limits> {
  let list: PrefixLimitList | undefined;
  try {
    list = await listUnlessBlocked(db, options);
  } catch (error) {
    if (hasCode(error, 'older-member')) {
      return { aboveQueues: [], ofQueues: [], smallestBytes: undefined };
    }
    if (!isRefusal(error)) throw error;
  }
  if (list === undefined) return unreadableLimits;
  trackLoweredLimits(db, list.items);
  const limits = list.items.flatMap(({ prefix: fullPrefix, usedBytes, limitBytes }) => {
    const prefix = fullPrefix.slice(db.prefix.length);
    return limitBytes === null ? [] : [{ prefix, fullPrefix, usedBytes, limitBytes }];
  });
  const sizes = [list.quota, ...list.items].flatMap(({ limitBytes }) => limitBytes ?? []);
  return {
    aboveQueues: limits.filter(({ prefix }) => root.startsWith(prefix)),
    ofQueues: limits.filter(({ prefix }) => isPrefixOfQueues(prefix)),
    smallestBytes: sizes.length > 0 ? Math.min(...sizes) : undefined,
  };
}

/** The route counts as blocked if it fails both before and after a successful write, which rules out a failover. */
async function listUnlessBlocked(
  db: Client,
  options: CallOptions,
): Promise<PrefixLimitList | undefined> {
  const startedAt = performance.now();
  if (startedAt < (blockedUntil.get(db) ?? 0)) return undefined;
  const quarterMs = Math.ceil((options.timeoutMs ?? db.timeoutMs) / 4);
  const listWithin = (ms: number) =>
    db.limits(queuesRoot, { ...options, timeoutMs: Math.min(Math.ceil(ms), quarterMs) });
  try {
    return await listWithin(firstAttemptMs);
  } catch (error) {
    const probeOptions = { ...options, timeoutMs: 2 * quarterMs };
    if (!isOutage(error) || !(await proxyPassesWrites(db, probeOptions))) throw error;
  }
  // A busy node gets as much extra time as the write took.
  return listWithin(Math.max(performance.now() - startedAt, firstAttemptMs)).catch(
    (error: unknown) => {
      if (!isOutage(error)) throw error;
      blockedUntil.set(
        db,
        performance.now() + (hasCode(error, 'not-a-node') ? blockedMs : failedMs),
      );
      return undefined;
    },
  );
}
