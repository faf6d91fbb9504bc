import { maxLeaseKeys, maxTxnReadBytes } from '@quorate/contract';
import { encodeSessionEntry, Replica } from '@quorate/raft/internals';
import { expect, it, vi } from 'vitest';
import type { Check, Operation } from './json-command.js';
import { encodeCommand } from './kv-command.js';
import { text } from './test/machine.js';
import { TimedStore } from './test/timed-store.js';

const set = (key: string, more = {}): Operation => ({
  type: 'set',
  key,
  value: text('1'),
  ...more,
});
const get = (key: string): Operation => ({ type: 'get', key });
const increment = (key: string, more = {}): Operation => ({
  type: 'increment',
  key,
  by: 1,
  ...more,
});

it.each<[Check, boolean]>([
  [{ type: 'index', key: 'a', index: 1 }, true],
  [{ type: 'index', key: 'a', index: 2 }, false],
  [{ type: 'exists', key: 'a', exists: false }, false],
  [{ type: 'exists', key: 'none', exists: false }, true],
  [{ type: 'value', key: 'a', value: text('ü') }, true],
  [{ type: 'value', key: 'a', value: text('u') }, false],
  [{ type: 'value', key: 'none', value: text('') }, false],
  [{ type: 'at-least', key: 'a', atLeast: -1 }, false],
  [{ type: 'at-least', key: 'none', atLeast: -1 }, false],
  [{ type: 'fence', lock: 'job', token: 3 }, true],
  [{ type: 'fence', lock: 'job', token: 2 }, false],
  [{ type: 'fence', lock: 'free', token: 3 }, false],
])('the condition %j is %s, and only its branch runs', (check, succeeded) => {
  const store = new TimedStore();
  store.set('a', {}, 'ü');
  store.acquire(store.lease());
  const checks: Check[] = [{ type: 'exists', key: 'a', exists: true }, check];
  expect(store.txn([set('true')], checks, [set('false')])).toMatchObject({ succeeded });
  expect(store.keys).toEqual(['a', String(succeeded)]);
});

it('a read sees the earlier writes of its branch, and no later write changes its result', () => {
  const store = new TimedStore();
  const done = store.txn([
    set('a'),
    increment('a', { by: -3 }),
    get('a'),
    { type: 'remove', key: 'a' },
    get('a'),
  ]);
  expect(store.changes.map(({ type }) => type)).toEqual(['set', 'set', 'remove']);
  store.set('a');
  expect(JSON.parse(JSON.stringify(done))).toHaveProperty('results', [
    { type: 'set' },
    { type: 'increment', value: -2 },
    {
      type: 'get',
      found: { value: '-2', encoding: 'utf8', index: 1, createdIndex: 1, version: 2 },
    },
    { type: 'remove', existed: true },
    { type: 'get', found: null },
  ]);
});

it.each<[string, string, Operation[]]>([
  ['not-a-number', '', [increment('a')]],
  ['not-a-number', '1e3', [increment('a')]],
  ['not-a-number', String(Number.MAX_SAFE_INTEGER), [increment('a')]],
  ['not-a-number', '9007199254740993', [increment('a', { by: -10 })]],
  ['lease-not-found', '', [set('c', { lease: 99 })]],
  ['read-too-large', 'x'.repeat(maxTxnReadBytes), [get('a'), get('b')]],
])('a transaction that is refused with %s leaves none of its writes', (refused, value, rest) => {
  const store = new TimedStore();
  store.set('a', {}, value);
  expect(store.txn([set('b', { ttlMs: 5 }), ...rest])).toMatchObject({ refused });
  expect([store.keys, store.changes, store.machine.deadlines.size]).toEqual([['a'], [], 0]);
});

it('a number with a line break can be incremented', () => {
  const store = new TimedStore();
  store.set('a', {}, '41\r\n');
  expect(store.txn([increment('a')])).toMatchObject({ results: [{ value: 42 }] });
});

it('only the increment that creates a key sets its TTL', () => {
  const store = new TimedStore();
  for (const value of [1, 2, 1]) {
    expect(store.txn([increment('a', { ttlMs: 1000 })])).toMatchObject({ results: [{ value }] });
    store.pass(600);
  }
});

it("a transaction's own writes count for the limit of keys on a lease", () => {
  const store = new TimedStore();
  const lease = store.lease();
  for (let i = 1; i < maxLeaseKeys; i++) store.set(`k${i}`, { lease });
  const two = [set('a', { lease }), set('a', { lease }), set('b', { lease })];
  expect(store.txn(two)).toMatchObject({ refused: 'too-many-lease-keys' });
  expect(store.txn([{ type: 'remove', key: 'k1' }, ...two])).toMatchObject({ succeeded: true });
});

it('the values that a transaction has read count for the limit of kept results', () => {
  const store = new TimedStore();
  expect(store.machine.resultBytes(store.set('a', {}, 'x'.repeat(5000)))).toBe(0);
  expect(store.machine.resultBytes(store.txn([get('a'), get('a')]))).toBeGreaterThan(10_000);
});

it('the result of a transaction is kept without a copy of its values, and later writes do not change it', () => {
  const store = new TimedStore();
  for (const value of ['first', 'second']) store.set('a', {}, value);
  const replica = new Replica({ stateMachine: store.machine, tell: () => undefined });
  const txn = encodeCommand({
    type: 'txn',
    checks: [],
    success: [get('a'), set('a')],
    failure: [],
  });
  const data = encodeSessionEntry({ type: 'keyed', key: 'once', data: txn });
  const send = () => replica.apply({ index: ++store.index, term: 1, type: 'session', data });
  const apply = vi.spyOn(store.machine, 'apply');
  send();
  store.set('a', {}, 'later');
  const repeated = send();
  const kept = typeof repeated === 'object' && repeated.result;
  expect(kept).toBe(apply.mock.results[0]?.value);
  expect(kept).toMatchObject({ results: [{ found: { value: 'second', version: 2 } }, {}] });
});
