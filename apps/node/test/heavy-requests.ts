import { maxBatchOperations, maxTxnOperations, maxValueBytes } from '@quorate/contract';

/** A request of which many copies are sent at once. */
export interface HeavyRequest {
  /** Method and path. `{n}` is the number of the copy, and `{lease}` a lease. */
  readonly line: string;
  readonly body?: Buffer;
  readonly maxCopies: number;
  /** A stream has no last byte. */
  readonly isStream?: boolean;
}

export const times = <T>(length: number, make: (i: number) => T) =>
  Array.from({ length }, (_, i) => make(i));
const json = (value: object) => Buffer.from(JSON.stringify(value));
const get = (key: string) => ({ type: 'get', key });

const large = 'x'.repeat(maxValueBytes);
/** The largest value that each read copies. */
const medium = 'm'.repeat(4000);
const longKey = (i: number) => `long/${'k'.repeat(1000)}${i}`;

/** More than half of the quota of a node with 512 MiB. The requests below only overwrite these keys. */
export const keys = [
  ...times(28, (i) => ({ key: `large/${i}`, value: large })),
  // Each byte takes six in JSON.
  { key: 'escaped', value: '\u0001'.repeat(maxValueBytes) },
  ...times(1000, (i) => ({ key: `medium/${i}`, value: medium })),
  ...times(1000, (i) => ({ key: longKey(i), value: '' })),
];

const batch = (maxCopies: number, operations: readonly object[]): HeavyRequest => ({
  line: 'POST /batch',
  body: json({ operations }),
  maxCopies,
});
const txn = (maxCopies: number, then: readonly object[]): HeavyRequest => ({
  line: 'POST /txn',
  body: json({ then }),
  maxCopies,
});
const watch = (maxCopies: number, query: string): HeavyRequest => ({
  line: `GET /watch?${query}`,
  maxCopies,
  isStream: true,
});

export const heavyRequests: Readonly<Record<string, HeavyRequest>> = {
  'large read': { line: 'GET /kv/large/1', maxCopies: 100 },
  'large write': { line: 'PUT /kv/large/2', body: Buffer.from(large), maxCopies: 100 },
  'large form': { line: 'POST /set', body: json({ key: 'large/3', value: large }), maxCopies: 100 },
  'batch of large reads': batch(
    100,
    times(20, (i) => get(`large/${i}`)),
  ),
  'batch of many reads': batch(
    200,
    times(maxBatchOperations, (i) => get(`medium/${i}`)),
  ),
  'batch of large writes': batch(
    40,
    times(7, (i) => ({ type: 'set', key: `large/${i}`, value: large })),
  ),
  'batch of many writes': batch(
    40,
    times(maxBatchOperations, (i) => ({ type: 'set', key: `medium/${i}`, value: medium })),
  ),
  'batch of some reads': batch(
    400,
    times(60, (i) => get(`medium/${i}`)),
  ),
  'batch of some writes': batch(
    200,
    times(15, (i) => ({ type: 'set', key: `medium/${i}`, value: medium })),
  ),
  'batch with escapes': batch(100, [
    { type: 'txn', then: [get('escaped'), { type: 'increment', key: 'counter' }] },
  ]),
  'reading transaction': txn(
    200,
    times(maxTxnOperations, (i) => get(`medium/${i}`)),
  ),
  'transaction with escapes': txn(100, [get('escaped'), { type: 'increment', key: 'counter' }]),
  'list of values': { line: 'GET /kv?prefix=medium/&limit=1000', maxCopies: 200 },
  search: { line: 'GET /kv?contains=long&limit=1000', maxCopies: 100 },
  count: { line: 'GET /kv?prefix=medium/&count=true', maxCopies: 100 },
  'log page': { line: 'GET /log?limit=500', maxCopies: 20 },
  'watch of large values': watch(20, 'prefix=large/'),
  'watch of many keys': watch(200, times(100, (i) => `key=medium/${i}`).join('&')),
  'wait for a lock': {
    line: 'POST /locks/job?lease={lease}&request={n}&waitMs=2000',
    body: Buffer.from(medium),
    maxCopies: 200,
  },
  'wait for a named lock': {
    line: 'POST /locks?name=named&lease={lease}&request={n}&waitMs=2000',
    body: Buffer.from(medium),
    maxCopies: 200,
  },
  'list of locks': { line: 'GET /locks', maxCopies: 100 },
  'new lease': { line: 'POST /leases?ttlMs=1000', maxCopies: 100 },
  backup: { line: 'GET /backup', maxCopies: 40 },
};
