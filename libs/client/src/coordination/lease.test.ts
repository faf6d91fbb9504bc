import { describe, expect, it, vi } from 'vitest';
import { later, pass, suspendMachine } from '../test/coordination-helpers.js';
import { after, FakeCluster, refusal } from '../test/fake-cluster.js';
import type { Lease } from './lease.js';

const renewal = 'POST /leases/renew';

async function withLease(ttlMs = 10_000) {
  const cluster = new FakeCluster();
  const db = cluster.connect();
  return { cluster, db, lease: (await after(0, db.lease({ ttlMs }))) as Lease };
}

describe('a lease', () => {
  it('is renewed four times in each TTL, together with the others of its TTL', async () => {
    const { cluster, db, lease } = await withLease();
    await pass(1000);
    const other = (await after(0, db.lease())) as Lease;
    await pass(19_000);
    expect(cluster.to(renewal).map(({ init }) => init.body)).toEqual(
      Array(8).fill('{"ids":[1,2]}'),
    );
    expect([lease.signal.aborted, other.signal.aborted]).toEqual([false, false]);
  });

  it('lives on although two renewals in a row get no answer', async () => {
    const { cluster, lease } = await withLease();
    cluster.answer(renewal, 'silence', 'silence');
    await pass(60_000);
    expect(lease.signal.aborted).toBe(false);
  });

  it('lives on through errors of a proxy that outlast three renewals', async () => {
    const { cluster, lease } = await withLease();
    cluster.intercept = () => new Response('', { status: 500 });
    await pass(7600);
    cluster.intercept = () => undefined;
    await pass(20_000);
    expect(lease.signal.aborted).toBe(false);
  });

  it('aborts at 90 % of its TTL from the sending of a renewal, however late the answer was', async () => {
    const { cluster, lease } = await withLease();
    const items = [{ id: 1, ttlMs: 10_000, index: 1, term: 1, requests: [] }];
    cluster.answer(renewal, later(6500, Response.json({ items, configurationIndex: 1 })));
    await pass(2500);
    cluster.intercept = () => 'silence';
    await pass(8999);
    expect(lease.signal.aborted).toBe(false);
    await pass(1);
    expect(lease.signal.reason).toMatchObject({ code: 'lease-lost' });
    await pass(2000);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('names the error that has kept it from being renewed', async () => {
    const { cluster, lease } = await withLease();
    cluster.intercept = () => refusal(403, 'needs-writer');
    await pass(9000);
    expect(lease.signal.reason).toMatchObject({ cause: { code: 'needs-writer' } });
  });

  it('aborts soon after the machine was suspended beyond its TTL', async () => {
    const { lease } = await withLease(3_600_000);
    suspendMachine(3_600_000);
    await pass(250);
    expect(lease.signal.reason).toMatchObject({ code: 'lease-lost' });
  });

  it('is trusted no longer because the wall clock was set back', async () => {
    const { cluster, lease } = await withLease();
    cluster.intercept = () => 'silence';
    suspendMachine(-3_600_000);
    await pass(9000);
    expect(lease.signal.aborted).toBe(true);
  });

  it('aborts alone at the first renewal after its end in the cluster', async () => {
    const { cluster, db, lease } = await withLease();
    const other = (await after(0, db.lease())) as Lease;
    cluster.locks.leases.delete(lease.id);
    await pass(2500);
    expect(lease.signal.aborted).toBe(true);
    await pass(20_000);
    expect(other.signal.aborted).toBe(false);
  });

  it('keeps Node.js running', async () => {
    await withLease();
    const timers = vi.spyOn(globalThis, 'setTimeout');
    const clear = vi.spyOn(globalThis, 'clearTimeout');
    await pass(2500);
    const cleared = new Set(clear.mock.calls.flat());
    const isKept = timers.mock.results
      .map(({ value }) => value as NodeJS.Timeout)
      .filter((timer) => !cleared.has(timer))
      .map((timer) => timer.hasRef());
    // After `mockRestore`, a later `restoreAllMocks` would install these fake timers again.
    vi.restoreAllMocks();
    expect(new Set(isKept)).toEqual(new Set([true]));
  });

  it('is revoked when the client closes', async () => {
    const { cluster, db, lease } = await withLease();
    await after(100, db.close());
    expect(lease.signal.aborted).toBe(true);
    expect(cluster.to('DELETE /leases/1')).toHaveLength(1);
    expect(vi.getTimerCount()).toBe(0);
  });

  it("is refused at once while its feature is disabled, in the node's words", async () => {
    const cluster = new FakeCluster();
    cluster.answer(
      'POST /leases',
      refusal(503, 'older-member', { retryable: true, message: 'Upgrade n2.' }),
    );
    expect(await after(100, cluster.connect().lease())).toMatchObject({ message: 'Upgrade n2.' });
  });
});
