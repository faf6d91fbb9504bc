export type TopicKeys = ReturnType<typeof keysOf>;

/** The keys are users' data, so another layout needs another version. */
export function keysOf(name: string) {
  const prefix = `topics/${name}/v1/`;
  return {
    /** The number of all messages so far. */
    count: `${prefix}count`,
    /** The prefix of the batches. Each is a JSON list of messages, and expires. */
    batches: `${prefix}messages/`,
    /** The prefix of the keys with which publishers cancel their late batches. */
    publishers: `${prefix}publishers/`,
  };
}
