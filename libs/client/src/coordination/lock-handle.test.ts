import { describe, expect, it, vi } from 'vitest';
import { pass } from '../test/coordination-helpers.js';
import { after, FakeCluster } from '../test/fake-cluster.js';
import { holdNext, requests, withPendingWrite, written } from '../test/pending-write.js';
import type { LockOptions } from '../options.js';
import type { Lease } from './lease.js';
import type { AcquiredLock } from './lock-handle.js';

async function acquired(options: LockOptions = {}, prefix?: string) {
  const cluster = new FakeCluster();
  const root = cluster.connect('http://n2');
  const db = prefix === undefined ? root : root.withPrefix(prefix);
  return { cluster, db, lock: (await after(0, db.acquire('a', options))) as AcquiredLock };
}

describe("a lock's handle", () => {
  it('is valid as options, holds the lock until its release, and leaves no timer', async () => {
    const { cluster, db, lock } = await acquired();
    expect(lock.fence).toEqual({ lock: 'a', token: lock.token });
    await after(30_000, Promise.all([db.get('b', lock), db.set('b', '1', { ...lock })]));
    expect(cluster.to('POST /batch')[0]?.operations[0]).toMatchObject({ key: 'b' });
    expect(lock.signal.aborted).toBe(false);
    const { release } = lock;
    expect(await after(0, Promise.all([release(), lock.release()]))).toHaveLength(2);
    expect([lock.signal.aborted, cluster.to('DELETE /locks').length]).toEqual([true, 1]);
    await after(100, db.close());
    expect(vi.getTimerCount()).toBe(0);
  });

  it('reports a lost lock at the end of its block, unless release has reported it', async () => {
    const { cluster, db, lock } = await acquired();
    const other = (await after(0, db.acquire('b'))) as AcquiredLock;
    cluster.intercept = () => 'silence';
    await pass(10_000);
    const lockLost = { code: 'lock-lost', outcome: 'unknown' };
    expect(await after(5000, Promise.resolve(lock[Symbol.asyncDispose]()))).toMatchObject(lockLost);
    expect(await after(5000, other.release())).toMatchObject(lockLost);
    await expect(other[Symbol.asyncDispose]()).resolves.toBeUndefined();
  });

  it.each(['signal', 'prefixed client'])('stays held when its %s ends the work', async (what) => {
    const control = new AbortController();
    const { cluster, db, lock } = await acquired({ signal: control.signal }, 'p/');
    if (what === 'signal') control.abort();
    else await db.close();
    await pass(1000);
    expect([lock.signal.aborted, requests(cluster)]).toEqual([true, []]);
    expect(await after(0, lock.release())).toBeUndefined();
  });
});

describe("a lock's release", () => {
  it('waits for the writes since the grant, and only then aborts their signal', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect('http://n2');
    const respond = holdNext(cluster, 'POST /batch', { results: [written] });
    let writes: Promise<unknown> = Promise.resolve();
    const call = db.lock('a', (lock) => {
      writes = Promise.all([db.set('1', '1', lock), db.update('1', () => 2, lock)]);
    });
    await after(100, call);
    expect(requests(cluster)).toEqual(['set 1']);
    respond();
    expect(await after(10, call)).toBeUndefined();
    expect(await writes).toEqual([written, 2]);
    expect(requests(cluster)).toEqual(['set 1', 'get 1', 'set 1', 'release']);
  });

  it('does not wait for a write before the grant, or for a read', async () => {
    const { db } = await withPendingWrite();
    const call = db.lock('a', () => void db.get('a'));
    expect(await after(10, call)).toBeUndefined();
  });

  it('waits at most for timeoutMs', async () => {
    const { cluster, db, lock } = await acquired({ timeoutMs: 200 });
    cluster.answer('POST /batch', 'silence');
    void db.set('b', '1');
    const release = lock.release();
    expect(await after(199, release)).toBe('open');
    expect(await after(10, release)).toBeUndefined();
  });

  it.each(['before', 'during'])('does not wait if the lock is lost %s the wait', async (when) => {
    const cluster = new FakeCluster();
    const db = cluster.connect('http://n2');
    const lease = (await after(0, db.lease())) as Lease;
    const lock = (await after(0, db.acquire('a', { lease }))) as AcquiredLock;
    cluster.answer('POST /batch', 'silence');
    void db.set('b', '1');
    if (when === 'before') void lease.revoke();
    const release = lock.release();
    void lease.revoke();
    expect(await after(10, release)).toMatchObject({ code: 'lock-lost' });
  });
});
