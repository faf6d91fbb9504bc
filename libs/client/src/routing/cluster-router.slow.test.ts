import { isDeep } from '@quorate/test-kit/properties';
import { describe, expect, it, vi } from 'vitest';
import type { Client } from '../client.js';
import { after, FakeCluster, type Received, refusal, systemError } from '../test/fake-cluster.js';
import { collect, Stream } from '../test/fake-stream.js';

const noLeader = () => refusal(503, 'no-leader', { retryable: true });
const leaderless = (cluster: FakeCluster, node: string) =>
  cluster.status(node, { role: 'follower', leader: null });
const later = (ms: number, answer: Response) =>
  new Promise<Response>((resolve) => setTimeout(() => resolve(answer), ms));

type Fault = (cluster: FakeCluster, request: Received) => ReturnType<FakeCluster['intercept']>;
const faults: Record<string, Fault> = {
  'all nodes are down': () => systemError('ECONNREFUSED'),
  'all nodes are silent': () => 'silence',
  'a proxy answers 404': () => new Response('<html>', { status: 404 }),
  'there is no leader': (cluster, { node, route }) =>
    route === 'GET /status' ? leaderless(cluster, node) : noLeader(),
  'the nodes wait for a leader': (cluster, { node, route }) =>
    route === 'GET /status' ? leaderless(cluster, node) : later(5000, noLeader()),
};

/** A client with ten watches, and five loops that write. */
async function busyClient(cluster: FakeCluster, urls?: string) {
  const db = cluster.connect(urls, { discover: false });
  const streams: Stream[] = [];
  const healthy = ({ route }: Received) =>
    route === 'GET /watch'
      ? streams[streams.push(new Stream(new URLSearchParams())) - 1]?.response
      : undefined;
  cluster.intercept = healthy;
  for (let i = 0; i < 10; i++) await collect(db.watch(`${i}/`));
  const writes = { done: 0 };
  const write = (): void =>
    void db
      .set('a', '1')
      .then(() => writes.done++, String)
      .then(() => setTimeout(write, 100));
  for (let i = 0; i < 5; i++) setTimeout(write, i * 20);
  await vi.advanceTimersByTimeAsync(100);
  return { streams, healthy, writes };
}

describe.each(Object.entries(faults))('when %s for long', (_, fault) => {
  it.each([
    ['http://n1,http://n2,http://n3', 3],
    ...(isDeep ? [['http://n1', 1] as const] : []),
  ] as const)(
    'a client of %s sends each node about one request a second, and then returns',
    async (urls, nodes) => {
      const cluster = new FakeCluster();
      const { streams, healthy, writes } = await busyClient(cluster, urls);
      cluster.intercept = (request) => fault(cluster, request);
      for (const stream of streams) stream.end();
      await vi.advanceTimersByTimeAsync(20_000);
      cluster.received.length = 0;
      await vi.advanceTimersByTimeAsync(20_000);
      // An attempt whose call times out causes an extra probe, however many nodes there are.
      const extraProbes = 6;
      expect((cluster.received.length - extraProbes) / 20 / nodes).toBeLessThan(1.1);
      expect(cluster.received.length / 20 / nodes).toBeGreaterThan(0.3);

      writes.done = 0;
      cluster.intercept = healthy;
      await vi.advanceTimersByTimeAsync(3500);
      expect(writes.done).toBeGreaterThan(0);
      await vi.advanceTimersByTimeAsync(6000);
      expect(streams.filter(({ isOpen }) => isOpen)).toHaveLength(10);
    },
  );
});

describe('in a long outage', () => {
  async function longOutage(fault: string) {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    await after(0, db.get('a'));
    cluster.intercept = (request) => faults[fault]!(cluster, request);
    const waiting = db.get('a', { timeoutMs: 60_000 });
    await after(10_000, waiting);
    return { cluster, db, waiting };
  }

  it('the pauses differ, so that clients do not return together', async () => {
    const { cluster } = await longOutage('all nodes are down');
    const times: number[] = [];
    cluster.intercept = ({ node }) => {
      if (node === 'n3') times.push(performance.now());
      return systemError('ECONNREFUSED');
    };
    await vi.advanceTimersByTimeAsync(30_000);
    expect(new Set(times.slice(1).map((time, i) => time - times[i]!)).size).toBeGreaterThan(2);
  });

  it('a call that never gets its turn reports the cause, and has changed nothing', async () => {
    const { db } = await longOutage('there is no leader');
    const error = await after(200, db.set('a', '1', { timeoutMs: 100 }));
    expect(error).toMatchObject({ code: 'no-leader', outcome: 'not-applied' });
  });

  it.each([
    ['set', (db: Client, timeoutMs: number) => db.set('a', '1', { timeoutMs })],
    ['update', (db: Client, timeoutMs: number) => db.update('a', () => 1, { timeoutMs })],
    ['lock', (db: Client, timeoutMs: number) => db.lock('a', () => 1, { timeoutMs })],
  ])('a call of %s that waits behind others reports the cause, too', async (_, call) => {
    const { db } = await longOutage('the nodes wait for a leader');
    for (let i = 0; i < 5; i++) await after(10, call(db, 20_000));
    expect(await after(200, call(db, 100))).toMatchObject({ code: 'no-leader' });
  });

  it('calls that need no leader do not wait', async () => {
    const { cluster, db } = await longOutage('there is no leader');
    const { intercept } = cluster;
    cluster.intercept = (request) =>
      request.query.includes('local') ? undefined : intercept(request);
    for (let i = 0; i < 3; i++) {
      expect(await after(0, db.get('a', { consistency: 'local' }))).toBe('a');
    }
  });

  describe.each(['local', 'bounded'] as const)(
    'a %s read beside many waiting calls',
    (consistency) => {
      async function besideWaiting(failRead: () => Error | Response | undefined) {
        const { cluster, db } = await longOutage('there is no leader');
        for (let i = 0; i < 40; i++) void db.count(`${i}/`, { timeoutMs: 60_000 }).catch(String);
        const { intercept } = cluster;
        cluster.intercept = (request) =>
          request.query.includes(consistency) ? failRead() : intercept(request);
        return { cluster, read: db.get('a', { consistency }) };
      }
      const overloaded = () => refusal(429, 'overloaded', { retryable: true });

      it.each([
        [1, 20],
        [4, 4000],
      ])('succeeds after %i failures within %i ms', async (failures, ms) => {
        const replies = Array.from({ length: failures }, overloaded);
        const { read } = await besideWaiting(() => replies.shift());
        expect(await after(ms, read)).toBe('a');
      });

      it('is retried about once a second while it fails', async () => {
        const { cluster, read } = await besideWaiting(overloaded);
        await after(10_000, read);
        const attempts = cluster.received.filter(({ query }) => query.includes(consistency));
        expect(attempts.length).toBeLessThan(15);
      });
    },
  );

  it('all calls continue within a round of its end, and the next failover is fast again', async () => {
    const { cluster, db, waiting } = await longOutage('all nodes are down');
    cluster.intercept = () => undefined;
    expect(await after(1400, Promise.all([waiting, db.get('b')]))).toEqual(['a', 'b']);
    cluster.answer('GET /kv', noLeader(), noLeader());
    expect(await after(50, db.get('a'))).toBe('a');
  });

  it('no timer is left when the last call has ended', async () => {
    const { waiting } = await longOutage('all nodes are down');
    expect(await after(50_200, waiting)).toMatchObject({ code: 'unreachable' });
    expect(vi.getTimerCount()).toBe(0);
  });
});

it('a call that the nodes refuse for long is repeated slowly, and does not delay other calls', async () => {
  const cluster = new FakeCluster();
  cluster.intercept = ({ query }) =>
    query.includes('refused') ? refusal(429, 'overloaded', { retryable: true }) : undefined;
  const db = cluster.connect();
  await after(10_000, db.get('refused', { timeoutMs: 60_000 }));
  cluster.received.length = 0;
  await vi.advanceTimersByTimeAsync(20_000);
  expect(cluster.received.length / 20 / 3).toBeLessThan(1.3);
  expect(await after(0, db.get('a'))).toBe('a');
});
