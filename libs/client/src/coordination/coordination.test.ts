import { once } from 'node:events';
import { describe, expect, it, vi } from 'vitest';
import { after, FakeCluster, grant, refusal, systemError } from '../test/fake-cluster.js';
import type { Lease } from './lease.js';
import type { HeldLock } from './lock-request.js';

const lost = systemError('ECONNRESET');
const down = () => systemError('ECONNREFUSED');
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const later = <T>(ms: number, value: T) =>
  new Promise<T>((resolve) => setTimeout(() => resolve(value), ms));
const untilAborted = ({ signal }: HeldLock) => once(signal, 'abort');
const granted = () => Response.json({ id: 1, ttlMs: 10_000, index: 1, term: 1 });

async function withLease() {
  const cluster = new FakeCluster();
  const db = cluster.connect();
  return { cluster, db, lease: (await after(0, db.lease())) as Lease };
}

/** Moves the clock without running the timers, as a pause of the process does. */
function pauseProcess(ms: number): void {
  const now = performance.now.bind(performance);
  vi.spyOn(performance, 'now').mockImplementation(() => now() + ms);
}

describe('a lease', () => {
  it('lives on although two renewals in a row get no answer', async () => {
    const { cluster, lease } = await withLease();
    cluster.answer('POST /leases/1/renew', 'silence', 'silence');
    await pass(60_000);
    expect(lease.signal.aborted).toBe(false);
  });

  it('aborts at 90 % of its TTL from the sending of a renewal, however late the answer was', async () => {
    const { cluster, lease } = await withLease();
    cluster.answer('POST /leases/1/renew', later(6500, granted()));
    await pass(2500);
    cluster.intercept = () => 'silence';
    await pass(8999);
    expect(lease.signal.aborted).toBe(false);
    await pass(1);
    expect(lease.signal.reason).toMatchObject({ code: 'lease-lost' });
    await pass(1000);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('aborts at the first renewal after the cluster has ended it', async () => {
    const { cluster, lease } = await withLease();
    cluster.answer('POST /leases/1/renew', refusal(404, 'lease-not-found'));
    await pass(2500);
    expect(lease.signal.aborted).toBe(true);
  });

  it('is revoked when the client closes', async () => {
    const { cluster, db, lease } = await withLease();
    await after(100, db.close());
    expect(lease.signal.aborted).toBe(true);
    expect(cluster.to('DELETE /leases/1')).toHaveLength(1);
    expect(vi.getTimerCount()).toBe(0);
  });

  it("is refused at once during an upgrade, in a newer node's words", async () => {
    const cluster = new FakeCluster();
    cluster.answer(
      'POST /leases',
      refusal(404, 'not-found'),
      refusal(503, 'older-member', { retryable: true, message: 'Upgrade n2.' }),
    );
    expect(await after(100, cluster.connect().lease())).toMatchObject({ message: 'Upgrade n2.' });
  });
});

describe('a lock', () => {
  it('takes two requests for each further turn, and leaves no lease or timer', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    for (let i = 0; i < 2; i++) {
      expect(
        await after(
          0,
          db.lock('a', ({ token }) => token),
        ),
      ).toBe(7);
    }
    await pass(200);
    const turn = ['POST /locks/a', 'DELETE /locks/a'];
    expect(
      cluster.received.map(({ route }) => route).filter((route) => route !== 'GET /status'),
    ).toEqual(['POST /leases', ...turn, ...turn, 'DELETE /leases/1']);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('waits beyond the time limit of a call with one request number, and without a flood of probes', async () => {
    const cluster = new FakeCluster();
    cluster.answer('POST /locks/a', later(10_000, refusal(409, 'lock-waiting')), lost, 'silence');
    expect(
      await after(
        27_000,
        cluster.connect().lock('a', () => 'done'),
      ),
    ).toBe('done');
    expect(cluster.to('POST /locks/a').map(({ query }) => query)).toEqual(
      Array(4).fill('?lease=1&request=1&waitMs=10000'),
    );
    expect(cluster.to('GET /status').length).toBeLessThan(60);
  });

  it('takes a new number if the cluster has already ended its own', async () => {
    const cluster = new FakeCluster();
    cluster.answer('POST /locks/a', refusal(409, 'request-ended'));
    await after(
      0,
      cluster.connect().lock('a', () => 'done'),
    );
    expect(cluster.to('DELETE /locks/a')).toMatchObject([{ query: '?lease=1&request=2' }]);
  });

  it('starts no work for a grant that arrives after a pause beyond the TTL', async () => {
    const cluster = new FakeCluster();
    cluster.answer('POST /locks/a', later(10, grant()));
    const work = vi.fn();
    const call = cluster.connect().lock('a', work);
    await pass(5);
    pauseProcess(10_000);
    expect(await after(10, call)).toMatchObject({ code: 'lease-lost', outcome: 'not-applied' });
    expect(work).not.toHaveBeenCalled();
  });

  it('reports the loss if the work has blocked the process beyond the TTL', async () => {
    const call = new FakeCluster().connect().lock('a', () => pauseProcess(10_000));
    expect(await after(0, call)).toMatchObject({ code: 'lock-lost', outcome: 'unknown' });
  });

  it('aborts its work when an operator has passed the lock on', async () => {
    const cluster = new FakeCluster();
    cluster.answer('GET /locks/a', grant(), grant(8));
    const call = cluster.connect().lock('a', untilAborted);
    expect(await after(4000, call)).toBe('open');
    expect(await after(1100, call)).toMatchObject({ code: 'lock-lost' });
  });

  it.each(['its signal aborts', 'the client closes'])(
    'is kept until the work has stopped when %s',
    async (event) => {
      const cluster = new FakeCluster();
      const db = cluster.connect();
      const control = new AbortController();
      const call = db.lock('a', (lock) => untilAborted(lock).then(() => later(500, null)), {
        signal: control.signal,
      });
      const isFreed = () => cluster.received.some(({ route }) => route.startsWith('DELETE'));
      await pass(10);
      if (event === 'its signal aborts') control.abort();
      else void db.close();
      await after(400, call);
      expect(isFreed()).toBe(false);
      await pass(200);
      expect(isFreed()).toBe(true);
    },
  );

  it('on a lease that lives on is released even after the call has returned', async () => {
    const { cluster, db, lease } = await withLease();
    cluster.answer('DELETE /locks/a', 'silence', 'silence');
    expect(
      await after(
        100,
        db.lock('a', () => 'done', { lease, timeoutMs: 100 }),
      ),
    ).toBe('done');
    await pass(20_000);
    expect(cluster.to('DELETE /locks/a')).toHaveLength(3);
    expect(lease.signal.aborted).toBe(false);
  });
});

it.each([
  [0.5, [false]],
  [3, [true, false]],
  [20, [true, false]],
])('a campaign has one running work after an outage of %d TTLs', async (ttls, aborted) => {
  const cluster = new FakeCluster();
  const db = cluster.connect();
  const work = vi.fn(untilAborted);
  const call = db.campaign('a', work);
  await pass(2400);
  cluster.intercept = down;
  await pass(ttls * 10_000);
  expect(work.mock.calls[0]![0].signal.aborted).toBe(aborted[0]);
  cluster.intercept = () => undefined;
  expect(await after(20_000, call)).toBe('open');
  expect(work.mock.calls.map(([{ signal }]) => signal.aborted)).toEqual(aborted);
  void db.close();
  expect(await after(100, call)).toMatchObject({ code: 'closed' });
});
