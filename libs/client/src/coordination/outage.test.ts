import { describe, expect, it, vi } from 'vitest';
import { pass, untilAborted } from '../test/coordination-helpers.js';
import { after, FakeCluster } from '../test/fake-cluster.js';

/** Lets the first lease of the cluster be lost, and its revocation fail. */
async function outage(cluster: FakeCluster): Promise<void> {
  await pass(100);
  cluster.intercept = () => 'silence';
  await pass(14_000);
  cluster.intercept = () => undefined;
}

describe('after an outage', () => {
  it('a campaign frees the lock that it has lost', async () => {
    const cluster = new FakeCluster();
    void cluster.connect().campaign('a', untilAborted);
    await outage(cluster);
    await pass(4000);
    expect(cluster.locks.holders).toMatchObject([{ lease: 2 }]);
  });

  it('that has emptied the cluster, a new lease with the id of the lost one is not revoked', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    db.lock('a', untilAborted).catch(() => undefined);
    await outage(cluster);
    cluster.locks.empty();
    expect(await after(8000, db.lock('a', untilAborted))).toBe('open');
    expect(cluster.locks.holders).toMatchObject([{ lease: 1 }]);
  });

  it('a revocation that hangs delays neither the next lock nor an exit after close()', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    db.lock('a', untilAborted).catch(() => undefined);
    await outage(cluster);
    await after(5000, db.get('a'));
    cluster.received.length = 0;
    cluster.intercept = ({ route }) => (route === 'DELETE /leases/1' ? 'silence' : undefined);
    const next = db.lock('b', () => 'done');
    expect(await after(10, next)).toBe('done');
    expect(await after(100, db.close())).toBeUndefined();
    expect(cluster.to('DELETE /leases/1').map(({ init }) => init.signal?.aborted)).toEqual([true]);
    expect(vi.getTimerCount()).toBe(0);
  });

  it("a user's own lease is not revoked", async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    const granted = db.lease();
    await pass(10);
    db.lock('a', untilAborted, { lease: await granted }).catch(() => undefined);
    await outage(cluster);
    const next = db.lock('b', () => 'done');
    expect(await after(5000, next)).toBe('done');
    expect([...cluster.locks.leases.keys()]).toEqual([1]);
  });
});

it.each([
  ['without a leader', { leader: null }],
  ['with a leader', {}],
])('a lease that is lost %s names the storage fault that a node has reported', async (_, more) => {
  const cluster = new FakeCluster();
  const granted = cluster.connect().lease();
  await pass(10);
  cluster.intercept = ({ route, node }) =>
    route === 'GET /status'
      ? cluster.status(node, { ...more, storageFault: node === 'n3' ? 'stalled' : null })
      : 'silence';
  await pass(10_000);
  expect(String((await granted).signal.reason)).toContain(
    'could not be renewed in time. http://n3 reports a storage fault (stalled): check its disk.',
  );
});
