import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { NodeStatus } from '@quorate/contract';
import { ownContext } from '@quorate/services';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { directClient } from './direct-client.js';
import { openCluster, openNode } from './test/own-nodes.js';

// What this client shares with the one over HTTP is tested by client-*.test.ts in apps/node/test.

async function open() {
  const services = await openNode();
  onTestFinished(() => services.node.close());
  return { ...services, db: directClient(services) };
}

describe('the client in the process', () => {
  it('serves keys, transactions and locks while the timers are fake', async () => {
    vi.useFakeTimers({
      toFake: [
        'setTimeout',
        'setInterval',
        'setImmediate',
        'queueMicrotask',
        'clearTimeout',
        'clearInterval',
        'Date',
        'performance',
      ],
    });
    onTestFinished(() => void vi.useRealTimers());
    const { db } = await open();
    await db.set('a', '1', { ttlMs: 60_000 });
    expect(await db.lock('l', () => db.increment('a'))).toBe(2);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(await db.increment('a')).toBe(3);
    expect(await db.withPrefix('a').update<number>('', (count = 0) => count + 1)).toBe(4);
    expect([await db.get('a'), await db.count()]).toEqual(['4', 1]);
    expect(await db.removePrefix('a')).toEqual({ removed: 1 });
    await db.close();
  });

  it.each(['count', 'get'] as const)(
    'lets a key expire during a loop of local calls of %s',
    async (call) => {
      const { db } = await open();
      await db.set('a', '1', { ttlMs: 20 });
      let calls = 0;
      while (calls < 1_000_000 && (await db[call]('a', { consistency: 'local' }))) calls++;
      expect(calls).toBeLessThan(1_000_000);
    },
  );

  it('answers a get without a batch, with the same results and errors', async () => {
    const { db, batch, node } = await open();
    const local = { consistency: 'local' } as const;
    const { index } = await db.set('a', Uint8Array.of(255));
    const entry = await db.getEntry('a', { minIndex: index });
    const run = vi.spyOn(batch, 'run');
    expect([await db.getEntry('a', local), await db.get('b', local)]).toEqual([entry, null]);
    expect(await db.getEntry('a')).toEqual(entry);
    expect(run).not.toHaveBeenCalled();
    expect(await db.get('', local)).toBeNull();
    const later = db.get('a', { ...local, minIndex: index + 1 });
    await db.set('a', '2');
    expect(await later).toBe('2');
    await node.close();
    await expect(db.get('a', local)).rejects.toMatchObject({ code: 'closed' });
  });

  it('gets a long session only while the cluster has room for many more', async () => {
    const { batch } = await open();
    const openLong = () => batch.openSession(ownContext, { forward: true, ttlMs: 600_000 });
    expect(await openLong()).toMatchObject({ ttlMs: 600_000 });
    for (let round = 0; round < 5; round++) {
      await Promise.all(Array.from({ length: 1000 }, openLong));
    }
    expect(await openLong()).toMatchObject({ ttlMs: 30_000 });
  });

  it('returns all memory of its calls and watches to the budget', async () => {
    const { db, budget } = await open();
    await db.set('a', 'x'.repeat(500_000));
    await Promise.all([db.get('a'), db.list().next(), db.mirror('').next(), db.lock('l', vi.fn())]);
    expect(budget.usedBytes).toBeGreaterThan(0);
    await db.close();
    await expect.poll(() => budget.usedBytes, { timeout: 50_000 }).toBe(0);
  });

  it('reads a JSON route, and refuses the calls that need HTTP', async () => {
    const { db } = await open();
    const refused = { code: 'needs-server', outcome: 'not-applied', retryable: false };
    expect(await db.request({ path: '/status' }, NodeStatus)).toHaveProperty('id');
    await db.set('a', '1');
    for (const request of [
      { method: 'POST', path: '/snapshot' } as const,
      { path: '/status', headers: { accept: 'text/plain' } },
      { path: '/kv/a' },
    ]) {
      await expect(db.request(request, NodeStatus)).rejects.toMatchObject(refused);
    }
    await expect(db.download({ path: '/backup' })).rejects.toMatchObject(refused);
  });

  it('ends its calls, watches, leases and locks when the node closes', async () => {
    const { db, node } = await open();
    const events = db.watch('a');
    await events.next();
    const lease = await db.lease({ ttlMs: 600_000 });
    await using holder = await db.lease({ ttlMs: 600_000 });
    const untilAborted = ({ signal }: { signal: AbortSignal }) =>
      new Promise((resolve) => signal.addEventListener('abort', resolve));
    const held = db.lock('l', untilAborted, { lease: holder });
    await vi.waitUntil(() => db.holder('l'), 50_000);
    const endings = Promise.allSettled([events.next(), held, db.campaign('l', vi.fn())]);
    await vi.waitUntil(async () => (await db.holder('l'))?.waiters === 1, 50_000);
    await node.close();
    expect(await endings).toMatchObject(
      ['closed', 'lock-lost', 'closed'].map((code) => ({ reason: { code } })),
    );
    expect(lease.signal.reason).toMatchObject({ code: 'lease-lost' });
    const later = [db.set('a', '1'), db.status(), db.lease(), db.backup(), db.watch('').next()];
    expect(await Promise.allSettled(later)).toMatchObject(
      later.map(() => ({ reason: { code: 'closed', outcome: 'not-applied' } })),
    );
    await db.close();
  });

  it('does not keep the process alive after the node has closed', async () => {
    const program = `
      import { embed } from '@quorate/embed';
      const { db, node } = await embed({ inMemory: true });
      await db.set('a', '1', { lease: await db.lease({ ttlMs: 600_000 }) });
      await db.lock('l', () => undefined, { ttlMs: 600_000 });
      await db.watch('a').next();
      await node.close();
      console.log('closed');`;
    const { stdout } = await promisify(execFile)(
      process.execPath,
      ['--input-type=module', '-e', program],
      { cwd: import.meta.dirname, timeout: 50_000 },
    );
    expect(stdout).toBe('closed\n');
  });
});

describe('the client of a follower in the process', () => {
  it('applies each write once and reports each change once while the leader changes', async () => {
    await using cluster = await openCluster();
    const { leader, follower, other } = await cluster.roles();
    // The leader is cut off with writes of its own client, too.
    const clients = [follower, leader].map((one) => directClient(one, { timeoutMs: 50_000 }));
    const events = clients[0]!.watch('hits');
    await events.next();
    const sums: number[] = [];
    const count = async (i: number) => {
      for (let turn = 0; turn < 10; turn++) sums.push(await clients[i % 2]!.increment('hits'));
    };
    const counting = Promise.all(Array.from({ length: 20 }, (_, i) => count(i)));
    // The leader commits some writes of the follower, which gets no answer to them.
    const isCut = new Promise<void>((resolve) => {
      const ignore = () => undefined;
      const untap = leader.node.tap({
        sent: ignore,
        lost: ignore,
        changed: ignore,
        received({ message }) {
          if (message.type !== 'propose-request' || sums.length < 20) return;
          cluster.cut(leader, follower);
          resolve();
        },
      });
      onTestFinished(untap);
    });
    await Promise.race([isCut, counting]);
    await leader.kv.remove(ownContext, 'none', { forward: true }).catch(() => undefined);
    cluster.cut(leader, other);
    await vi.waitUntil(
      () => [follower, other].some(({ node }) => node.status.role === 'leader'),
      50_000,
    );
    cluster.heal();
    await counting;

    const expected = Array.from({ length: 200 }, (_, i) => i + 1);
    expect(sums.sort((a, b) => a - b)).toEqual(expected);
    for (const sum of expected) {
      expect((await events.next()).value).toMatchObject({
        changes: [{ entry: { value: String(sum) } }],
      });
    }
  });

  it('names the leader for a transfer, and reports only its own status among the members', async () => {
    await using cluster = await openCluster();
    const { leader, follower } = await cluster.roles();
    const db = directClient(follower);
    const { id } = follower.node.status;
    await expect(db.transferLeadership()).rejects.toMatchObject({
      code: 'needs-server',
      outcome: 'not-applied',
      leader: { id: leader.node.status.id },
    });
    for (const one of await db.memberStatuses()) {
      expect(one).toMatchObject(
        one.member.id === id ? { status: { id } } : { error: { code: 'needs-server' } },
      );
    }
    await directClient(leader).transferLeadership(id);
    expect((await cluster.roles()).leader).toBe(follower);
  });
});
