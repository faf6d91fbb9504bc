import { describe, expect, it } from 'vitest';
import type { Client } from '../client.js';
import { after, errorBody, FakeCluster, refusal } from '../test/fake-cluster.js';
import { requests, withPendingWrite, written } from '../test/pending-write.js';
import { withoutOrder } from './without-order.js';

const getOfA = { type: 'get', key: 'a' } as const;

describe('while a write is pending', () => {
  it('later calls on its key wait, also those of a client with a prefix', async () => {
    const { cluster, db, respond } = await withPendingWrite();
    const calls = Promise.all([
      db.withPrefix('a').remove(''),
      db.txn({ if: [{ key: 'a', exists: true }], then: [{ type: 'remove', key: 'b' }] }),
      db.get('b', { consistency: 'lease' }),
    ]);
    expect(await after(100, calls)).toBe('open');
    expect(requests(cluster)).toEqual(['set a']);
    respond();
    await after(10, calls);
    expect(requests(cluster)).toEqual(['set a', 'remove a, (remove b)', 'get b']);
  });

  it('calls on other keys, and reads that may be stale, do not wait', async () => {
    const { db } = await withPendingWrite();
    const calls = Promise.all([
      db.set('b', '1'),
      db.get('a', { consistency: 'local' }),
      db.get('a', { consistency: 'bounded' }),
    ]);
    expect(await after(10, calls)).toEqual([written, 'a', 'a']);
  });

  it('a transaction of an add-on that orders itself does not wait', async () => {
    const { db } = await withPendingWrite();
    const call = db.txn({ then: [{ type: 'remove', key: 'a' }] }, withoutOrder({}));
    expect(await after(10, call)).toMatchObject(written);
  });

  it('a timeout or a signal ends a wait, and lets no later call pass', async () => {
    const { cluster, db, respond } = await withPendingWrite();
    const control = new AbortController();
    const ended = Promise.allSettled([
      db.set('a', '2', { timeoutMs: 50 }),
      db.get('a', { signal: control.signal }),
    ]);
    const last = db.remove('a');
    control.abort();
    const message = expect.stringContaining('an earlier call on the same key') as string;
    expect(await after(100, ended)).toMatchObject([
      { reason: { code: 'timeout', outcome: 'not-applied', message } },
      { reason: { code: 'aborted' } },
    ]);
    expect(requests(cluster)).toEqual(['set a']);
    respond();
    await after(10, last);
    expect(requests(cluster)).toEqual(['set a', 'remove a']);
  });

  it('close waits for the calls behind it', async () => {
    const { cluster, db, respond } = await withPendingWrite();
    void db.get('a', { consistency: 'lease' });
    void db.remove('a');
    const closed = db.close();
    await after(10, closed);
    respond();
    expect(await after(100, closed)).toBeUndefined();
    expect(requests(cluster)).toEqual(['set a', 'get a', 'remove a']);
  });
});

it('a call waits for a write of its key also after a write without order has ended', async () => {
  const cluster = new FakeCluster();
  const db = cluster.connect('http://n2');
  await after(10, db.txn({ then: [{ type: 'remove', key: 'b' }] }, withoutOrder({})));
  cluster.answer('POST /batch', 'silence');
  await after(0, db.set('a', '1'));
  expect(await after(10, db.get('a'))).toBe('open');
});

it('a pending read holds up a write of its key, but no call that only reads or tests it', async () => {
  const cluster = new FakeCluster();
  const db = cluster.connect('http://n2');
  cluster.answer('GET /kv', 'silence', 'silence');
  await after(0, db.get('a'));
  await after(0, db.get('b', { consistency: 'local' }));
  const test = db.txn({ if: [{ key: 'a', exists: true }], then: [{ type: 'remove', key: 'b' }] });
  expect(await after(10, Promise.all([db.get('a'), test]))).toMatchObject(['a', written]);
  expect(await after(100, db.remove('a'))).toBe('open');
});

describe.each<[string, (db: Client) => Promise<unknown>]>([
  ['a lease read', (db) => db.get('a', { consistency: 'lease' })],
  ['a get in a transaction', (db) => db.txn({ then: [getOfA, { type: 'remove', key: 'b' }] })],
  ['a get in an else branch', (db) => db.txn({ if: [{ key: 'b', exists: true }], else: [getOfA] })],
])('%s', (_, read) => {
  it('waits for an earlier write of its key', async () => {
    const { cluster, db } = await withPendingWrite();
    await after(100, read(db));
    expect(requests(cluster)).toEqual(['set a']);
  });

  it('holds up a later write of its key, but no other read', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect('http://n2');
    cluster.intercept = ({ route }) => (route.endsWith('/sessions') ? undefined : 'silence');
    await after(10, read(db));
    cluster.intercept = () => undefined;
    expect(await after(10, db.get('a'))).toBe('a');
    expect(await after(10, db.remove('a'))).toBe('open');
  });
});

it('a read with minIndex waits for the earlier writes of its key, but holds up no later one', async () => {
  const { cluster, db, respond } = await withPendingWrite();
  cluster.answer('GET /kv', 'silence', 'silence');
  void db.get('a', { minIndex: 9 }).catch(() => null);
  const removal = db.remove('a');
  await after(100, removal);
  expect(requests(cluster)).toEqual(['set a']);
  respond();
  expect(await after(10, removal)).not.toBe('open');
  void db.get('a', { minIndex: 10 }).catch(() => null);
  expect(await after(10, db.set('a', '2'))).toMatchObject(written);
});

describe('calls on one key in one tick', () => {
  it('share a batch, in which a read between two writes has a session', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    await after(10, Promise.all([db.set('a', '1'), db.get('a'), db.remove('a'), db.get('a')]));
    expect(requests(cluster)).toEqual(['set a, (get a), remove a', 'get a']);
    expect(cluster.to('POST /batch')[0]?.operations[1]).toMatchObject({ session: { sequence: 2 } });
  });

  it('are sent apart around a read if the cluster has no session left', async () => {
    const cluster = new FakeCluster();
    cluster.intercept = ({ route }) =>
      route === 'POST /sessions' ? refusal(429, 'overloaded') : undefined;
    const db = cluster.connect();
    await after(10, Promise.all([db.set('a', '1'), db.get('a'), db.remove('a')]));
    expect(requests(cluster)).toEqual(['set a', '(get a)', 'remove a']);
  });

  it.each([
    ['all are sent again if all their sessions have expired', 130, 'fulfilled'],
    ['none is sent again after a later one was applied in another session', 128, 'rejected'],
  ])('%s', async (_, expired, status) => {
    const cluster = new FakeCluster();
    const results = Array.from({ length: 130 }, (_, at) =>
      at < expired ? { status: 409, error: errorBody('session-expired') } : written,
    );
    cluster.answer('POST /batch', Response.json({ results }));
    const db = cluster.connect();
    const calls = Promise.allSettled(results.map((_, at) => db.set('a', String(at))));
    expect(await after(100, calls)).toMatchObject(
      results.map((_, at) => ({ status: at < expired ? status : 'fulfilled' })),
    );
  });

  it('need one request for each thousand', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    await after(100, Promise.all(Array.from({ length: 20_000 }, () => db.remove('a'))));
    expect(cluster.to('POST /batch')).toHaveLength(20);
  });
});

it('many calls that have ended while they waited do not overflow the stack', async () => {
  const { db, respond } = await withPendingWrite();
  const control = new AbortController();
  const { signal } = control;
  const ended = Promise.allSettled(
    Array.from({ length: 20_000 }, () => db.remove('a', { signal })),
  );
  control.abort();
  await ended;
  respond();
  expect(await after(10, db.get('a'))).toBe('a');
});
