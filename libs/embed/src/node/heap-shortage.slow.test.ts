import { eventually } from '@quorate/test-kit';
import { expect, test, vi } from 'vitest';
import { Cluster, makeLeader, set, Stock, untilReady } from '../states/test/cluster.js';
import { HeapShortage } from './heap-shortage.js';

/** Three members with a quota of 80,000 bytes, whose heaps have room for these bytes. */
async function three(lowered: Record<string, number>) {
  const cluster = new Cluster('a', 'b', 'c');
  cluster.quotaBytes = 80_000;
  const start = async (id: string) => {
    const stock = new Stock();
    const { node, machine } = await cluster.start(id, { stock });
    machine.ownQuota = { bytes: lowered[id] ?? cluster.quotaBytes };
    const shortage = new HeapShortage(node, machine.store);
    const look = (now = 0, clientBytes = 0) =>
      shortage.look(now, { loweredBytes: lowered[id] ?? null, clientBytes });
    await untilReady({ node });
    return { node, machine, stock, shortage, look, transfer: vi.spyOn(node, 'transferLeadership') };
  };
  const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);
  const untilQuota = (quota: object, members = [a, b, c]) =>
    eventually(() => {
      for (const { look } of members) look();
      for (const { machine } of members) expect(machine.store.clusterQuota).toMatchObject(quota);
    });
  /** Runs the check in a moment in which `a` leads two followers that are up to date. */
  const asLeader = async (check: () => void) => {
    await eventually(async () => {
      await makeLeader(a);
      expect(a.node.status).toMatchObject({ role: 'leader', lagging: [] });
      expect(['b', 'c'].every((id) => a.node.internals.isConnected(id))).toBe(true);
    });
    check();
  };
  return { a, b, c, start, untilQuota, asLeader };
}

test('one short member warns and refuses only its own actions, and limits no other, alive or dead', async () => {
  const { a, b, c, untilQuota } = await three({ c: 10_000 });
  await untilQuota({ bytes: 80_000, shortMembers: ['c'] });
  expect([a.shortage.warnings, c.shortage.warnings]).toEqual([
    [],
    [expect.stringContaining('c has too little free heap')],
  ]);
  await expect(c.stock.put('x', 10_000)).rejects.toThrow(/heap of this replica.*another replica/);
  await a.stock.put('x', 10_000);
  expect(await set(c, 'first', 20_000)).toEqual({ existed: false });
  expect(await c.stock.drop('x')).toBe(true);

  await c.node.close();
  await untilQuota({ bytes: 80_000 }, [a, b]);
  await a.stock.put('x', 10_000);
});

test('a short member sets the quota only while another voter is down, and the error names it', async () => {
  const { a, b, c, start, untilQuota } = await three({ c: 10_000 });
  await b.node.close();
  await untilQuota({ bytes: 10_000 }, [a, c]);
  await expect(a.stock.put('x', 10_000)).rejects.toThrow('too little heap is free on c.');

  // The last report of c still says that b is down.
  await c.node.close();
  await untilQuota({ bytes: 80_000 }, [a, await start('b')]);
});

test('a leader that stays short hands over to a voter with room, and tries that once a minute', async () => {
  const { a, untilQuota, asLeader } = await three({ a: 10_000, b: 15_000 });
  await untilQuota({ bytes: 15_000, shortMembers: ['a'] });
  await asLeader(() => {
    a.transfer.mockRejectedValueOnce(new Error('timed out'));
    const attempts = [0, 9999, 10_000, 69_999, 70_000].map((now) => {
      a.look(now);
      return a.transfer.mock.calls.map(([to]) => to).join();
    });
    expect(attempts).toEqual(['', '', 'c', 'c', 'c,c']);
  });
  await eventually(() => expect(a.node.status.role).toBe('follower'));
});

test.each([
  ['all members are about as short', { a: 10_000, b: 15_000, c: 15_000 }, 0],
  ['the requests of its clients cause the shortage', { a: 50_000 }, 30_000],
])('a short leader stays if %s', async (_name, lowered, clientBytes) => {
  const { a, untilQuota, asLeader } = await three(lowered);
  await untilQuota({ shortMembers: ['a'] });
  await eventually(() => {
    const { members } = a.node.status.configuration;
    const reported = members.filter(({ attributes }) => attributes.heapQuotaBytes);
    expect(reported.map(({ id }) => id)).toEqual(Object.keys(lowered));
  });
  await asLeader(() => [0, 100_000].forEach((now) => a.look(now, clientBytes)));
  expect(a.transfer).not.toHaveBeenCalled();
});
