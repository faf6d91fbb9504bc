import { z } from 'zod';

// Schemas for parameters, which arrive as text. Each of their messages is a whole sentence that names the parameter.

/** The parameters of a route. Ignoring unknown parameters would mislead: `PUT /kv/a?ttl=60` would store the key for ever. */
export function parameters<Shape extends z.ZodRawShape>(own: Shape) {
  const shape = {
    ...own,
    _: text().exactOptional().describe('Has no effect. Change it to bypass a cache.'),
  };
  return z.strictObject(shape, {
    error: (issue) =>
      issue.code === 'unrecognized_keys'
        ? unknownParameter(issue.keys[0] ?? '', Object.keys(shape))
        : undefined,
  });
}

/** @param fault completes the message for a value that fails a check, for example `is empty` */
export function text(fault = 'is not text') {
  return z.string(refusal(fault));
}

/** A text that can be given several times. */
export function repeatable() {
  return z.preprocess((given) => [given].flat(), z.array(text())).default([]);
}

export function oneOf<const Values extends readonly string[]>(values: Values) {
  return z.enum(values, refusal(`is not one of ${values.join(', ')}`));
}

const booleans = new Map(Object.entries({ true: true, false: false }));

/** Ignores case, because Python's HTTP clients send `True` and `False`. */
export function trueOrFalse() {
  return z.preprocess(
    (given) => (typeof given === 'string' ? (booleans.get(given.toLowerCase()) ?? given) : given),
    z.boolean(refusal('is neither true nor false')),
  );
}

export function wholeNumber(min: number, max = Number.MAX_SAFE_INTEGER) {
  const range = max === Number.MAX_SAFE_INTEGER ? `of at least ${min}` : `from ${min} to ${max}`;
  return z.preprocess(
    (given) => (typeof given === 'string' && /^\d{1,16}$/.test(given) ? Number(given) : given),
    z
      .int(refusal(`is not a whole number ${range}`))
      .min(min)
      .max(max),
  );
}

function refusal(fault: string): { error: z.core.$ZodErrorMap } {
  return {
    error: ({ input, path }) => {
      const name = String(path?.[0]);
      if (typeof input === 'string' || typeof input === 'number') {
        return `${name}='${String(input).slice(0, 100)}' ${fault}.`;
      }
      if (input === undefined) return `The parameter '${name}' is missing.`;
      if (input === null) return `The parameter '${name}' is not percent-encoded UTF-8.`;
      return `The parameter '${name}' is given twice.`;
    },
  };
}

/** Names in other stores for the parameters of our routes. */
const otherNames = new Map<string, readonly string[]>(
  Object.entries({
    to: ['target', 'transferee', 'node', 'nodeId', 'id'],
    prefix: ['recurse', 'recursive', 'keys', 'dir', 'range_end', 'match', 'pattern'],
    after: ['start', 'start-after', 'startAfter', 'cursor', 'marker', 'offset', 'page'],
    limit: ['max', 'max-keys', 'maxKeys', 'size', 'per_page', 'pageSize'],
    keysOnly: ['keys_only', 'keys-only'],
    reverse: ['desc', 'descending', 'order', 'sort', 'sort_order'],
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

/** A message that names the parameter and, if possible, the parameter that the client needs instead. */
function unknownParameter(name: string, known: readonly string[]): string {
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
