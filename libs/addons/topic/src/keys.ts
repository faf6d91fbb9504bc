import { keyCosts } from '@quorate/client/internals';

export type TopicKeys = ReturnType<typeof keysOf>;

/** The names of a topic's keys. They are a stored format, which docs/formats.md lists. */
export function keysOf(name: string) {
  const prefix = `topics/${name}/v1/`;
  return {
    prefix,
    /** The key that counts all messages that were ever published to the topic. */
    count: `${prefix}count`,
    /**
     * The prefix of the batches. A batch is a key with the messages of one transaction, and has a TTL.
     * Its name is PUBLISHER-NUMBER-MESSAGES. `batches.ts` describes its value.
     */
    batches: `${prefix}messages/`,
    /** The prefix of the parts of large messages. The name of a part is BATCH/NUMBER. */
    parts: `${prefix}parts/`,
    /** After an unknown outcome, a publisher stores its newest batch number under this prefix. That cancels its earlier batches. */
    publishers: `${prefix}publishers/`,
  };
}

/**
 * Whether a key belongs to a topic, under any prefix of a client.
 * The folders `servers/` and `answers/` belong to the adapter for socket.io.
 */
export function isTopicKey(key: string): boolean {
  return /topics\/[^/]+\/v1\/(?:count$|(?:messages|parts|publishers|servers|answers)\/)/.test(key);
}

/** Reads the number of messages from a batch's name. Returns undefined for a name of the form PUBLISHER-NUMBER. */
export function messageCountIn(key: string): number | undefined {
  const count = /\/\d+-\d+-(\d+)$/.exec(key)?.[1];
  return count === undefined ? undefined : Number(count);
}

/** The prefix of the parts that belong to a batch. */
export function partsPrefixOf(keys: TopicKeys, batchKey: string): string {
  return `${keys.parts}${batchKey.slice(keys.batches.length)}/`;
}

/** Estimates the bytes that a key with a TTL counts towards the quota. It assumes that the key's name is ASCII. */
export function costOf(fullKey: string, valueBytes: number): number {
  return keyCosts.key + keyCosts.lifetime + (1 + keyCosts.textUnit) * fullKey.length + valueBytes;
}
