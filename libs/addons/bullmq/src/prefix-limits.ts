import type { CallOptions, Client, PrefixLimitList } from '@quorate/client';
import { hasCode } from '@quorate/client/internals';
import { isPrefixOfQueues, queuesRoot, root } from './layout.js';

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

/** Reads the limits that affect BullMQ's queues. This is cheap, because the node visits no key. */
export async function readLimits(db: Client, options: CallOptions): Promise<Limits> {
  let list: PrefixLimitList;
  try {
    list = await db.limits(queuesRoot, options);
  } catch (error) {
    if (!hasCode(error, 'older-member')) throw error;
    return { aboveQueues: [], ofQueues: [], smallestBytes: undefined };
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
