export type TopicKeys = ReturnType<typeof keysOf>;

/** The keys are users' data, so another layout needs another version. */
export function keysOf(name: string) {
  const prefix = `topics/${name}/v1/`;
  return {
    /** The number of all messages so far. */
    count: `${prefix}count`,
    /** The prefix of the batches. Each is a JSON list of messages, and expires. Its name is PUBLISHER-NUMBER-MESSAGES. */
    batches: `${prefix}messages/`,
    /** The prefix of the keys with which publishers cancel their late batches. */
    publishers: `${prefix}publishers/`,
  };
}

/** Whether a key belongs to a topic, under any prefix of a client. The adapter for socket.io adds `servers/`. */
export function isTopicKey(key: string): boolean {
  return /topics\/[^/]+\/v1\/(?:count$|(?:messages|publishers|servers)\/)/.test(key);
}

/** How many messages a batch has. undefined for a batch of version 0.3, whose name lacks that part. */
export function messageCountIn(key: string): number | undefined {
  const count = /\/\d+-\d+-(\d+)$/.exec(key)?.[1];
  return count === undefined ? undefined : Number(count);
}
