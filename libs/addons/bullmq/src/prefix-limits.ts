import type { CallOptions, Client, PrefixLimitList } from '@quorate/client';
import { hasCode, isOutage, isRefusal } from '@quorate/client/internals';
import { isPrefixOfQueues, queuesRoot, root } from './layout.js';
import { isFromProxy, proxyPassesWrites } from './proxy.js';

/** The client retries a proxy's 404 until the call times out, so the first attempt is short. */
const firstAttemptMs = 1000;
/** How long a client leaves the route alone after a proxy has blocked it. */
const blockedMs = 60_000;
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

/** The result if the route is forbidden or missing. The store still enforces its limits. */
export const unreadableLimits: Limits = { aboveQueues: [], ofQueues: [], smallestBytes: undefined };

/** Reads the limits that affect BullMQ's queues. This is cheap, because the node visits no key. */
export async function readLimits(db: Client, options: CallOptions): Promise<Limits> {
  if (performance.now() < (blockedUntil.get(db) ?? 0)) return unreadableLimits;
  const timeoutMs = Math.min(firstAttemptMs, (options.timeoutMs ?? db.timeoutMs) / 4);
  let list: PrefixLimitList;
  try {
    list = await db.limits(queuesRoot, { ...options, timeoutMs }).catch((error: unknown) => {
      if (isBlocked(error) || !isOutage(error)) throw error;
      const leftMs = (options.timeoutMs ?? db.timeoutMs) - timeoutMs;
      return db.limits(queuesRoot, { ...options, timeoutMs: leftMs });
    });
  } catch (error) {
    if (hasCode(error, 'older-member')) {
      return { aboveQueues: [], ofQueues: [], smallestBytes: undefined };
    }
    if (isRefusal(error)) return unreadableLimits;
    if (!isBlocked(error) || !(await proxyPassesWrites(db, options))) throw error;
    blockedUntil.set(db, performance.now() + blockedMs);
    return unreadableLimits;
  }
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

function isBlocked(error: unknown): boolean {
  return [401, 403, 404, 405].some((status) => isFromProxy(error, status));
}
