import { applyDecorators } from '@nestjs/common';
import { ApiHeaders, ApiResponse, getSchemaPath } from '@nestjs/swagger';
import { ErrorBody, KeyCount, KeyList, KeySearch, KeyTree } from '@quorate/contract';
import { ApiErrors, clusterErrors, describeHeaders } from '../http/endpoint.js';

// What the routes of keys have in common in the OpenAPI document.

export const keyInPath = {
  name: '*',
  description: '1 to 1024 bytes of UTF-8. It can contain slashes.',
};

const tag = '(W/)?"[0-9]+"';
const tags = { type: 'string', pattern: `^(\\*|${tag}( *, *${tag})*)$` };

const conditions = [
  {
    name: 'If-Match',
    schema: tags,
    description:
      'The key must have one of these ETags. `*`: it must exist. Lists and weak ETags follow RFC 9110. The suffix `-gzip`, `-br` or `-zstd`, which a proxy can add, is ignored.',
  },
  {
    name: 'If-None-Match',
    schema: tags,
    description: 'The key must have none of these ETags. `*`: it must not exist.',
  },
];

const readIndex = describeHeaders({
  'Quorate-Read-Index': 'Index of the state that was read. A watch can start after it.',
});

/** The headers and errors of a read. */
export function ApiRead(): MethodDecorator {
  return applyDecorators(
    ApiHeaders(conditions),
    ApiResponse({ status: 304, description: 'The key has the ETag in `If-None-Match`.' }),
    ApiResponse({
      status: 404,
      description: 'The key does not exist.',
      standardSchema: ErrorBody,
      headers: readIndex,
    }),
    ApiErrors(412, 413, ...clusterErrors),
  );
}

/** The headers and errors of a write. */
export function ApiWrite(): MethodDecorator {
  return applyDecorators(ApiHeaders(conditions), ApiRepeatable(), ApiErrors(404, 412, 413));
}

/** The headers and errors of a request that takes an idempotency key. */
export function ApiRepeatable(): MethodDecorator {
  return applyDecorators(
    ApiHeaders([
      {
        name: 'Idempotency-Key',
        schema: { type: 'string', minLength: 1, maxLength: 255 },
        description: 'A write that is retried with the same idempotency key is applied once.',
      },
      {
        name: 'Quorate-Trace',
        schema: { type: 'string', minLength: 1, maxLength: 64 },
        description: "Labels the write in the dashboard's trace.",
      },
    ]),
    ApiErrors(422, ...clusterErrors),
  );
}

/** Generated clients use the first type, so it is the one that fits every value. */
const valueContent = {
  'application/octet-stream': { schema: { type: 'string', format: 'binary' } },
  'text/plain': { schema: { type: 'string' } },
};

export const storedValue = ApiResponse({
  status: 200,
  description: 'The value as it was sent. It is `text/plain` if it is valid UTF-8.',
  content: valueContent,
  headers: describeHeaders({
    ETag: '`Quorate-Index` in quotes.',
    'Quorate-Index': 'Index of the entry that last wrote the key.',
    'Quorate-Created-Index': 'Index of the entry that created the key.',
    'Quorate-Version': 'Number of writes to the key, including the write that created it.',
    'Quorate-Ttl-Ms': 'The remaining TTL, if the key expires.',
    'Quorate-Lease': 'The lease of the key, if it has one.',
  }),
});

export const listings = { KeyList, KeyTree, KeySearch, KeyCount };

export const keysOrValue = ApiResponse({
  status: 200,
  description:
    'A `KeyList`; with `delimiter` a `KeyTree`, with `contains` or `keysOnly` a `KeySearch`, with `count` a `KeyCount`, with `key` the value.',
  content: {
    'application/json': {
      schema: {
        anyOf: Object.keys(listings).map((name) => ({ $ref: getSchemaPath(name) })),
      },
    },
    ...valueContent,
  },
  headers: readIndex,
});
