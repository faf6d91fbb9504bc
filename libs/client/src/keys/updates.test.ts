import { describe, expect, it } from 'vitest';
import { later, pass } from '../test/coordination-helpers.js';
import { after, FakeCluster } from '../test/fake-cluster.js';

it('an update whose change outlasts the time limit sends no write', async () => {
  const cluster = new FakeCluster();
  const slowChange = () => new Promise((resolve) => setTimeout(() => resolve(2), 2000));
  const update = cluster.connect().update('1', slowChange, { timeoutMs: 1000 });
  expect(await after(3000, update)).toMatchObject({ code: 'timeout', outcome: 'not-applied' });
  expect(cluster.to('POST /batch')).toEqual([]);
});

// The fake cluster returns each key as its value.
it.each([
  '{"id":1311768467463790321,"views":1}',
  '[-9007199254740993]',
  '["\\\\",1152921504606846976]',
  '99999999999999.99',
  '0.12345678901234567890123',
  '1.311768467463790321E18',
  '1e400',
  '1e-400',
])('an update of %s fails and writes nothing, because a number would be rounded', async (json) => {
  const cluster = new FakeCluster();
  const error = await after(
    100,
    cluster.connect().update(json, (value) => value),
  );
  expect(error).toMatchObject({ code: 'invalid-argument', outcome: 'not-applied' });
  expect(String(error)).toContain('would round');
  expect(cluster.to('POST /batch')).toEqual([]);
});

it.each([
  JSON.stringify([2 ** 60, 2 ** 53 - 1, -1 / 3, 1e21, 5e-324, Number.MAX_VALUE, 0]),
  JSON.stringify({ '1311768467463790321': 'a \\" 1311768467463790321' }),
  '[0.10000000000000001,1.500000000000000000000,-0,-0.0000000000000000,1E+100]',
])('an update of %s succeeds, because each number keeps its value', async (json) => {
  const update = new FakeCluster().connect().update(json, (value) => value);
  expect(await after(100, update)).toEqual(JSON.parse(json));
});

describe('an update whose change hangs', () => {
  const hang = () => new Promise<number>(() => undefined);

  it('ends at its time limit, and lets the next update of the key run', async () => {
    const db = new FakeCluster().connect();
    const hanging = db.update('1', hang, { timeoutMs: 1000 });
    const next = db.update('1', () => 2);
    expect(await after(999, hanging)).toBe('open');
    expect(await after(1, hanging)).toMatchObject({ code: 'timeout', outcome: 'not-applied' });
    expect(await after(100, next)).toBe(2);
  });

  it('ends when its signal aborts, and ignores what the change does later', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    const control = new AbortController();
    const failLate = () => later(200, new Error('late')).then((error) => Promise.reject(error));
    const hanging = db.update('1', failLate, { signal: control.signal });
    await after(100, hanging);
    control.abort();
    expect(await after(0, hanging)).toMatchObject({ code: 'aborted', outcome: 'not-applied' });
    await pass(100);
    const next = db.update('1', () => 2);
    expect(await after(100, next)).toBe(2);
    expect(cluster.to('POST /batch')).toHaveLength(1);
  });
});

it('a slow change keeps its turn, and an error of an async change ends the update as it is', async () => {
  const db = new FakeCluster().connect();
  const error = new Error('no');
  const slow = db.update('1', () => later(14_000, 2));
  const next = db.update('1', () => Promise.reject(error));
  expect(await after(13_999, next)).toBe('open');
  expect([await after(100, slow), await after(0, next)]).toEqual([2, error]);
});
