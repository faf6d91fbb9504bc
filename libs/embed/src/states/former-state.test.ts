import { replicate } from '@quorate/raft';
import { expect, test } from 'vitest';
import {
  Bookings,
  Cluster,
  contentOf,
  eventually,
  makeLeader,
  set,
  Stock,
  untilReady,
} from './test/cluster.js';

const moving = { formerState: 'stock' };

async function startOld(cluster: Cluster, id: string) {
  const stock = new Stock();
  const node = await replicate(stock, { ...(await cluster.optionsOf(id)), timeoutMs: 30_000 });
  return { stock, node: cluster.track(node) };
}

test.each(['log', 'snapshot'])(
  'a state in a %s of replicate needs formerState once, and keeps its keys and claims',
  async (place) => {
    const cluster = new Cluster('a');
    const old = await startOld(cluster, 'a');
    await old.stock.withKey('k').add(5);
    expect(await old.node.once('job')).toBe(true);
    if (place === 'snapshot') await old.node.snapshot();

    await expect(cluster.start('a', { stock: new Stock() })).rejects.toThrow(/option formerState/);
    expect(await (await startOld(cluster, 'a')).stock.add(1)).toBe(6);

    const moved = await cluster.start('a', { stock: new Stock() }, moving);
    await untilReady(moved);
    const { quota } = moved.machine.store;

    const stock = new Stock();
    const member = await cluster.start('a', { stock });
    expect([await stock.withKey('k').add(5), await stock.add(1)]).toEqual([5, 7]);
    expect(member.machine.store.quota).toEqual(quota);
    expect(await member.node.once('job')).toBe(false);
    expect(await set(member, 'key', 1, 'k')).toEqual({ existed: false });
  },
);

test('a cluster moves replica by replica while it is used, and then takes a plain node', async () => {
  const cluster = new Cluster('a', 'b', 'c');
  const [, , last] = await Promise.all([
    startOld(cluster, 'a'),
    startOld(cluster, 'b'),
    startOld(cluster, 'c'),
  ]);
  await last.stock.withKey('k').add(1);

  const [stock, bookings] = [new Stock(), new Bookings()];
  const first = await cluster.start('a', { stock, bookings }, moving);
  await untilReady(first);
  await makeLeader(first);
  expect(await stock.withKey('mixed').add(1)).toBe(2);
  expect(await last.stock.withKey('mixed').add(1)).toBe(2);
  await expect(set(first, 'key')).rejects.toMatchObject({ code: 'older-member', retryable: true });
  await expect(bookings.book(1)).rejects.toMatchObject({ code: 'older-member' });

  await untilReady(await cluster.start('b', { stock: new Stock() }, moving));
  let count = 2;
  const writing = (async () => {
    while (first.machine.neverReplayUpTo === 0) expect(await stock.add(1)).toBe(++count);
  })();
  await untilReady(await cluster.start('c', { stock: new Stock() }, moving));
  await writing;
  await untilReady(first);

  const plain = await cluster.start('plain');
  await first.node.membership.add({ id: 'plain', address: 'plain:1' });
  await Promise.all([set(plain, 'key'), bookings.book(1)]);
  expect([await stock.withKey('k').add(1), await stock.add(0)]).toEqual([1, count]);
  expect(await contentOf(plain)).toBe(await contentOf(first));
  await eventually(() => expect(plain.machine.store.quota).toEqual(first.machine.store.quota));
});

test('formerState does no harm in a new cluster', async () => {
  const cluster = new Cluster('a');
  const stock = new Stock();
  const member = await cluster.start('a', { stock }, moving);
  await Promise.all([stock.add(1), set(member, 'key')]);
  const plain = await cluster.start('a');
  await plain.node.barrier();
  expect(plain.machine.states).toMatchObject([{ name: 'stock', root: { count: 1 } }]);
});
