import { describe, expect, it } from 'vitest';
import type { Client } from '../client.js';
import { later, pass } from '../test/coordination-helpers.js';
import { after, errorBody, FakeCluster } from '../test/fake-cluster.js';
import { requests, withPendingWrite } from '../test/pending-write.js';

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

describe('an update that is not awaited', () => {
  const hang = () => new Promise<number>(() => undefined);

  it('keeps its place among the calls on its key and its prefix, also through a conflict', async () => {
    const { cluster, db, respond } = await withPendingWrite('1');
    const calls = Promise.all([db.update('1', () => 2), db.remove('1'), db.count('1')]);
    const conflict = { status: 412, error: errorBody('condition-failed') };
    cluster.answer('POST /batch', Response.json({ results: [conflict] }));
    respond();
    await after(100, calls);
    const attempt = ['get 1', 'set 1'];
    expect(requests(cluster)).toEqual(['set 1', ...attempt, ...attempt, 'remove 1', 'list 1']);
  });

  it('holds up no call while its change runs, and neither do the updates that wait for it', async () => {
    const db = new FakeCluster().connect();
    const updates = Promise.race([db.update('1', hang), db.update('1', () => 2)]);
    const others = Promise.all([db.get('1'), db.set('1', '3'), db.count(), db.removePrefix('1')]);
    expect(await after(100, others)).toHaveLength(4);
    expect(await after(0, updates)).toBe('open');
  });

  it.each<[string, (db: Client) => Promise<unknown>]>([
    ['reads its key', (db) => db.get('1')],
    ['writes its key', (db) => db.set('1', '5')],
    ['lists and removes its prefix', (db) => Promise.all([db.list().next(), db.removePrefix('1')])],
    ['writes its key under a lock', (db) => db.lock('a', () => void db.set('1', '5'))],
  ])('ends if its change %s, while other calls on that key wait', async (_, call) => {
    const db = new FakeCluster().connect();
    const slow = db.update('1', () => call(db).then(() => 2));
    const calls = Promise.all([slow, db.update('1', () => 3), db.get('1')]);
    expect(await after(100, calls)).toEqual([2, 3, '1']);
  });

  it('keeps its place again once a slow update has ended', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    const slow = db.update('1', () => later(10, 2));
    await after(
      100,
      slow.then(() => Promise.all([db.update('1', () => 3), db.remove('1')])),
    );
    expect(requests(cluster).slice(2)).toEqual(['get 1', 'set 1', 'remove 1']);
  });

  it('uses its options as they were at the call', async () => {
    const cluster = new FakeCluster();
    const options = { ttlMs: 5000 };
    const update = cluster.connect().update('1', () => 2, options);
    options.ttlMs = 1;
    await after(100, update);
    expect(cluster.to('POST /batch')[0]?.operations).toMatchObject([{ ttlMs: 5000 }]);
  });

  it('is completed by close, which does not wait for a slow change', async () => {
    const db = new FakeCluster().connect();
    void db.update('2', hang).catch(() => undefined);
    const calls = Promise.all([db.update('1', () => 2), db.close()]);
    expect(await after(100, calls)).toEqual([2, undefined]);
  });
});

describe('an update that keeps meeting conflicts', () => {
  /** Returns the pauses between its first 20 attempts. */
  async function pausesOf(attemptMs: number): Promise<number[]> {
    const cluster = new FakeCluster();
    const conflict = { results: [{ status: 412, error: errorBody('condition-failed') }] };
    const starts: number[] = [];
    cluster.intercept = ({ route }) => {
      if (route !== 'POST /batch' || starts.push(performance.now()) > 20) return undefined;
      return later(attemptMs, Response.json(conflict));
    };
    const update = cluster.connect().update('1', () => 2);
    expect(await after(14_000, update)).toBe(2);
    return starts.slice(1).map((start, i) => start - starts[i]! - attemptMs);
  }

  it('holds up later calls for pauses of at most 25 ms on a local network', async () => {
    expect(Math.max(...(await pausesOf(2)))).toBeLessThanOrEqual(25);
  });

  it('pauses about as long as an attempt takes on a slow network', async () => {
    const pauses = (await pausesOf(120)).slice(5);
    expect(Math.min(...pauses)).toBeGreaterThanOrEqual(55);
    expect(Math.max(...pauses)).toBeLessThanOrEqual(185);
  });
});
