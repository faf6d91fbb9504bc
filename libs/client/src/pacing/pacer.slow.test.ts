import { describe, expect, it, vi } from 'vitest';
import type { Client } from '../client.js';
import { connect, connectNode } from '../connect.js';
import type { Lease } from '../coordination/lease.js';
import type { QuorateError } from '../error.js';
import type { ReadOptions } from '../options.js';
import { after, FakeCluster, refusal } from '../test/fake-cluster.js';

const burst = <T>(length: number, call: (name: string, i: number) => Promise<T>) =>
  Promise.allSettled(Array.from({ length }, (_, i) => call(String(i), i)));

/** Counts the requests that wait for a response, because each needs a connection. */
function slowCluster(latencyMs: number) {
  const cluster = new FakeCluster();
  // An error also ends a call, and the fake nodes lack most routes.
  cluster.intercept = ({ route, query }) =>
    /leases|sessions|batch/.test(route) || route === 'GET /status' || query.includes('key=')
      ? undefined
      : refusal(400, 'bad-request');
  const connections = { open: 0, most: 0 };
  const fetch = async (url: string, init: RequestInit) => {
    connections.most = Math.max(connections.most, ++connections.open);
    await new Promise((resolve) => setTimeout(resolve, latencyMs));
    connections.open--;
    return cluster.fetch(url, init);
  };
  return { cluster, connections, fetch };
}

const calls: Record<string, (db: Client, name: string, i: number) => Promise<unknown>> = {
  get: (db, name) => db.get(name),
  'get with different options': (db, name, i) =>
    db.get(name, { consistency: 'bounded', maxStaleMs: 1000 + i }),
  set: (db, name) => db.set(name, ''),
  list: (db, name) => db.list(name).next(),
  count: (db, name) => db.count(name),
  removePrefix: (db, name) => db.removePrefix(name),
  usage: (db, name) => db.usage(name),
  limits: (db, name) => db.limits(name),
  removeLimit: (db, name) => db.removeLimit(name),
  lease: (db) => db.lease({ ttlMs: 600_000 }),
  holder: (db, name) => db.holder(name),
  unlock: (db, name) => db.unlock(name),
  transferLeadership: (db) => db.transferLeadership(),
  members: (db) => db.members(),
  request: (db, name) =>
    db.request({ path: `/states/${name}` }, { safeParse: (data) => ({ success: true, data }) }),
  'a client with a prefix': (db, name) => db.withPrefix(name).count(),
};

describe.each([
  ['connect', connect],
  ['connectNode', connectNode],
])('a client of %s', (_, open) => {
  it.each(Object.keys(calls))(
    'needs few connections for a burst of %s, and to close',
    async (name) => {
      const { connections, fetch } = slowCluster(300);
      const db = open('http://n2', { fetch });
      const ended = burst(100, (key, i) => calls[name]!(db, key, i));
      const results = (await after(4000, ended)) as Awaited<typeof ended>;
      const codes = results.map((one) =>
        'reason' in one ? (one.reason as QuorateError).code : '',
      );
      expect(codes.filter((code) => !['', 'bad-request'].includes(code))).toEqual([]);
      await after(4000, db.close());
      // Each of the three nodes may also get a probe.
      expect(connections.most).toBeLessThanOrEqual(64 + 3);
    },
  );
});

it('revokes each lease of a burst when the client closes', async () => {
  const { cluster, fetch } = slowCluster(100);
  const db = connect('http://n2', { fetch });
  await after(
    1000,
    burst(200, () => db.lease()),
  );
  await after(1000, db.close());
  expect(cluster.received.filter(({ route }) => route.startsWith('DELETE /leases'))).toHaveLength(
    200,
  );
});

it('shares the connections among bursts of different calls', async () => {
  const { connections, fetch } = slowCluster(100);
  const db = connect('http://n2', { fetch });
  const all = Object.values(calls);
  await after(
    5000,
    burst(30 * all.length, (name, i) => all[i % all.length]!(db, name, i)),
  );
  expect(connections.most).toBeLessThan(150);
});

it('renews, locks and releases while scans and waiters are stuck', async () => {
  const cluster = new FakeCluster();
  const db = cluster.connect('http://n2');
  const lease = (await after(10, db.lease({ ttlMs: 1000 }))) as Lease;
  cluster.intercept = ({ route, query }) =>
    route === 'GET /usage' || query.includes('name=held') ? 'silence' : undefined;
  void burst(100, (name) => db.usage(name));
  const own = db.lock('free', () => new Promise((resolve) => setTimeout(resolve, 100, 'done')));
  void burst(150, (name) => db.lock(`held/${name}`, () => undefined));
  expect(await after(110, own)).toBe('done');
  await vi.advanceTimersByTimeAsync(1000);
  expect(lease.signal.aborted).toBe(false);
  expect(cluster.to('POST /locks')).toHaveLength(151);
  expect(cluster.to('GET /usage')).toHaveLength(64);
});

it.each(['bounded', 'local'] as const)(
  'serves %s reads while the reads that need a leader are stuck',
  async (consistency) => {
    const cluster = new FakeCluster();
    const db = cluster.connect('http://n2');
    await after(10, db.get('a'));
    cluster.intercept = ({ route, query }) => {
      if (route !== 'GET /kv') return undefined;
      return query.includes(consistency)
        ? Response.json({ keys: 7, bytes: 0, index: 1 })
        : 'silence';
    };
    void burst(100, (name) => db.count(name));
    expect(await after(10, db.count('', { consistency }))).toBe(7);
  },
);

describe.each<[string, (db: Client, options: ReadOptions) => Promise<unknown>]>([
  ['get', (db, options) => db.get('a', options)],
  ['count', (db, options) => db.count('', options)],
  ['list', (db, options) => db.list('', options).next()],
])('beside many reads with %s that wait at a node', (_, read) => {
  const local = (minIndex?: number) => ({ consistency: 'local', minIndex }) as const;
  const bounded = (maxStaleMs: number) => ({ consistency: 'bounded', maxStaleMs }) as const;

  /** The node has applied the index 1000, and its state is 1000 ms old. */
  async function withWaiting(optionsOf: (i: number) => ReadOptions) {
    const cluster = new FakeCluster();
    const db = cluster.connect('http://n2');
    await after(10, db.get('a'));
    cluster.intercept = ({ route, query }) => {
      const { minIndex = 0, maxStaleMs = 1000 } = Object.fromEntries(new URLSearchParams(query));
      if (Number(minIndex) > 1000 || Number(maxStaleMs) < 1000) return 'silence';
      const isRange = route === 'GET /kv' && !query.includes('key=');
      const range = { keys: 0, bytes: 0, items: [], next: null, index: 1 };
      return isRange ? Response.json(range) : undefined;
    };
    void burst(200, (_name, i) => read(db, optionsOf(i)));
    await vi.advanceTimersByTimeAsync(500);
    return { cluster, db };
  }

  it.each<[string, (i: number) => ReadOptions, ReadOptions, number]>([
    ['without minIndex', (i) => local(2000 + i), local(), 10],
    ['with a lower minIndex', (i) => local(2000 + i), local(1000), 110],
    ['with a lower minIndex than a falling series', (i) => local(3000 - i), local(1000), 210],
    ['that allows an older state', (i) => bounded(900 - i), bounded(5000), 110],
  ])('a read %s is served', async (_name, waiting, options, ms) => {
    const { db } = await withWaiting(waiting);
    const served = read(db, options).then(() => 'served');
    expect(await after(ms, served)).toBe('served');
  });

  it('a write is served', async () => {
    const { db } = await withWaiting((i) => ({ minIndex: 2000 + i }));
    expect(await after(10, db.set('a', '1'))).toMatchObject({ index: 1 });
  });

  it('the waiting reads need few connections, and leave no timer', async () => {
    const { cluster } = await withWaiting((i) => ({ ...local(3000 - i), timeoutMs: 1000 }));
    const sent = cluster.received.filter(({ query }) => query.includes('minIndex'));
    expect(sent.length).toBeLessThanOrEqual(64);
    await vi.advanceTimersByTimeAsync(1000);
    expect(vi.getTimerCount()).toBe(0);
  });
});

it('a client of connectNode serves a get beside many that wait for their minIndex', async () => {
  const cluster = new FakeCluster();
  cluster.intercept = ({ query }) => (query.includes('minIndex') ? 'silence' : undefined);
  const db = connectNode('http://n2', { fetch: cluster.fetch });
  void burst(100, (name, i) => db.get(name, { minIndex: 2000 + i }));
  expect(await after(10, db.get('a'))).toBe('a');
});

it('ends a queued call at its timeout or signal, and never sends it', async () => {
  const cluster = new FakeCluster();
  const db = cluster.connect('http://n2');
  cluster.intercept = ({ route }) => (route === 'DELETE /kv' ? 'silence' : undefined);
  void burst(64, (name) => db.removePrefix(`${name}/`, { timeoutMs: 1000 }));
  const control = new AbortController();
  setTimeout(() => control.abort(), 50);
  const queued = Promise.allSettled([
    db.removePrefix('late', { timeoutMs: 50 }),
    db.removePrefix('aborted', { signal: control.signal }),
  ]);
  expect(await after(100, queued)).toMatchObject([
    { reason: { code: 'timeout', outcome: 'not-applied' } },
    { reason: { code: 'aborted', outcome: 'not-applied' } },
  ]);
  await vi.advanceTimersByTimeAsync(2000);
  expect(cluster.to('DELETE /kv').filter(({ query }) => /late|aborted/.test(query))).toEqual([]);
});
