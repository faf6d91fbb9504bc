import { join } from 'node:path';
import { encodeCommand } from '@quorate/kv';
import { fileLog, fileSnapshots, inMemory, memoryNetwork, RaftNode } from '@quorate/raft';
import { replicate } from '@quorate/typed';
import { machineOf } from '@quorate/typed/internals';
import { eventually } from '@quorate/test-kit';
import { expect, onTestFinished, test } from 'vitest';
import { NodeMachine } from './node-machine.js';
import {
  Bookings,
  Cluster,
  contentOf,
  makeLeader,
  set,
  Stock,
  untilReady,
} from './test/cluster.js';
import { releasedVolume } from './test/released-volume.js';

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
    while (first.machine.raftExtensions.neverReplayUpTo === 0) {
      expect(await stock.add(1)).toBe(++count);
    }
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

test.each([1, 3])(
  'the first writes of the store wait for the move, in their order, in a cluster of %i',
  async (size) => {
    const ids = ['a', 'b', 'c'].slice(0, size);
    const cluster = new Cluster(...ids);
    const [old] = await Promise.all(ids.map((id) => startOld(cluster, id)));
    await old!.stock.add(1);
    for (const id of ids.slice(1)) await cluster.start(id, { stock: new Stock() }, moving);
    const last = await cluster.start('a', { stock: new Stock() }, moving);
    const data = encodeCommand({ type: 'set', key: 'key', value: Buffer.alloc(2) });
    const list = { session: 0, acknowledgedBelow: 0, commands: [{ sequence: 0, data }] };
    const first = set(last, 'key', 1);
    await last.node.features.require('command-lists', { timeoutMs: 30_000 });
    await Promise.all([first, last.node.proposeList(list), set(last, 'key', 3)]);
    expect(await first).toEqual({ existed: false });
    expect(last.machine.store.store.get('key')?.value).toHaveLength(3);
  },
);

test('formerState does no harm in a new cluster', async () => {
  const cluster = new Cluster('a');
  const stock = new Stock();
  const member = await cluster.start('a', { stock }, moving);
  await Promise.all([stock.add(1), set(member, 'key')]);
  const plain = await cluster.start('a');
  await plain.node.barrier();
  expect(plain.machine.states).toMatchObject([{ name: 'stock', root: { count: 1 } }]);
});

test('a released volume moves with its keys, its migration number and its claims', async () => {
  const dir = releasedVolume();
  const open = async (stateMachine: NodeMachine) => {
    const node = await RaftNode.open({
      ...inMemory(),
      transport: memoryNetwork().transport('127.0.0.1:28001'),
      initialMembers: [],
      log: fileLog({ dir }),
      snapshots: fileSnapshots({ dir: join(dir, 'snapshots') }),
      stateMachine,
    });
    onTestFinished(() => node.close());
    stateMachine.attach(node, { timeoutMs: 30_000 });
    await untilReady({ node });
    return node;
  };
  await expect(open(new NodeMachine())).rejects.toThrow(/option formerState/);
  await (await open(new NodeMachine({ stock: new Stock() }, moving))).close();

  const stock = new Stock();
  const machine = new NodeMachine({ stock });
  const node = await open(machine);
  expect([await stock.withKey('before').add(5), await stock.withKey('after').add(2)]).toEqual([
    5, 7,
  ]);
  expect(await node.once('job')).toBe(false);
  expect(machine.states).toMatchObject([
    { name: 'stock', migration: 2, root: { count: 7, items: new Map([['apple', 'xxx']]) } },
  ]);
});

test('a backup of replicate moves after it was restored', async () => {
  const old = await startOld(new Cluster('a'), 'a');
  await old.stock.add(3);
  const cluster = new Cluster('a');
  const source = old.node.exportSnapshot();
  await cluster.restore('a', source);
  await expect(cluster.start('a')).rejects.toThrow(/option formerState/);
  await untilReady(await cluster.start('a', { stock: new Stock() }, moving));
  const stock = new Stock();
  await cluster.start('a', { stock });
  expect(await stock.add(1)).toBe(4);
});

test('a call log moves in the release that ends it', async () => {
  const [cluster, before] = [new Cluster('a'), new Stock()];
  Object.defineProperties(machineOf(before), {
    features: { value: ['action:add'] },
    checkProposal: { value: undefined },
  });
  const node = cluster.track(await replicate(before, await cluster.optionsOf('a')));
  const options = { key: 'k', timeoutMs: 30_000 };
  const initial = [['Object'], 4, 'items', ['Map'], 'count', 0, 0];
  await node.propose(Buffer.from(JSON.stringify({ initial })), { timeoutMs: 30_000 });
  await node.propose(Buffer.from('{"calls":[["add",3]]}'), options);

  await untilReady(await cluster.start('a', { stock: new Stock() }, moving));
  const stock = new Stock();
  await cluster.start('a', { stock });
  expect([await stock.withKey('k').add(3), await stock.add(1)]).toEqual([3, 4]);
});

test('a replica with another formerState stops, and continues with the right one', async () => {
  const cluster = new Cluster('a', 'b');
  const [old] = await Promise.all([startOld(cluster, 'a'), startOld(cluster, 'b')]);
  await old.stock.add(1);
  const names = { a: 'one', b: 'other' };
  const start = (id: string, name: string) =>
    cluster.start(id, { [name]: new Bookings() }, { formerState: name });
  const all = [await start('a', names.a), await start('b', names.b)];
  const stopped = await Promise.race(all.map(({ node }) => node.closed.then(() => '', String)));
  const [, name = ''] = /has moved the former state to '(\w+)'/.exec(stopped) ?? [];
  const corrected = await start(name === names.a ? 'b' : 'a', name);
  await untilReady(corrected);
  expect(corrected.machine.states).toMatchObject([{ name, root: { count: 1 } }]);
});
