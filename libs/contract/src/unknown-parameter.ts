/** Names in other stores for the parameters of our routes. */
const otherNames = new Map<string, readonly string[]>(
  Object.entries({
    to: ['target', 'transferee', 'node', 'nodeId', 'id'],
    prefix: ['recurse', 'recursive', 'keys', 'dir', 'range_end', 'match', 'pattern'],
    after: ['start', 'start-after', 'startAfter', 'cursor', 'marker', 'offset', 'page'],
    limit: ['max', 'max-keys', 'maxKeys', 'size', 'per_page', 'pageSize'],
    keysOnly: ['keys_only', 'keys-only'],
    delimiter: ['separator'],
    consistency: ['stale', 'consistent', 'quorum', 'serializable', 'linearizable'],
    nodeId: ['id', 'node', 'name'],
    raftPort: ['port'],
    ttlMs: ['ttl', 'ex', 'px', 'expire', 'expires'],
    keepTtl: ['keepttl', 'KEEPTTL', 'ignore_lease'],
    waitMs: ['wait', 'timeout', 'timeoutMs'],
  }),
);

/** Advice for parameters of other stores that no route has. */
const otherWays: readonly (readonly [names: readonly string[], advice: string])[] = [
  [['value'], 'Send the value as the body of the request.'],
  [
    ['cas', 'prevIndex', 'prevValue', 'prevExist', 'version', 'nx', 'xx'],
    'Send a condition as the header If-Match or If-None-Match.',
  ],
  [
    ['ttl', 'ttlMs'],
    'A key gets its ttlMs when it is written or touched, and a lease when it is granted.',
  ],
  [['limit'], 'One request removes the first thousand keys, and reports whether there are more.'],
  [['raw'], 'The answer is the raw value.'],
  [['recurse', 'recursive', 'keys', 'prefix'], 'GET /kv?prefix= lists the keys of a prefix.'],
];

/** A message that names the parameter and, if possible, the one that the client needs instead. */
export function unknownParameter(name: string, known: readonly string[]): string {
  const meant = known.find((each) => otherNames.get(each)?.includes(name));
  const advice =
    meant === undefined
      ? otherWays.find(([names]) => names.includes(name))?.[1]
      : `Use '${meant}' instead.`;
  return [
    `This route has no parameter '${name.slice(0, 100)}'.`,
    ...(advice === undefined ? [] : [advice]),
    `Known parameters: ${known.join(', ')}.`,
  ].join(' ');
}
