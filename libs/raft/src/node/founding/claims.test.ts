import { expect, it } from 'vitest';
import {
  eventsOf,
  failoverElections,
  listOf,
  TestCluster,
  type TestNode,
  until,
  untilEvent,
  untilReady,
  word,
} from '../test/cluster.js';

const three = listOf('n1', 'n2', 'n3');

/** n1 has lost its volume and founded a second cluster. Then n2 and n3 have reached it. */
async function foundedTwice(cluster: TestCluster) {
  const [first, ...others] = await cluster.form(3);
  await first.node.propose(word('old'));
  await first.node.close();
  cluster.isolate(first);
  const founder = await cluster.open('n1');
  await founder.node.bootstrap();
  await founder.node.propose(word('new'));
  cluster.network.heal();
  await expect.poll(() => founder.node.unreadiness, { timeout: 50_000 }).toMatch(/n\d and n\d/);
  return { founder, others };
}

/** Five members, of which the three listed ones have stopped. Returns the other two. */
async function withoutListed(cluster: TestCluster): Promise<TestNode[]> {
  const nodes = await cluster.form(5);
  for (const { node } of nodes.slice(0, 3).reverse()) await node.close();
  return nodes.slice(3);
}

it('a node that knows a second cluster serves nothing after a restart, although that cluster is down', async () => {
  await using cluster = new TestCluster();
  const { founder, others } = await foundedTwice(cluster);
  for (const { node } of [founder, ...others]) await node.close();
  const { node } = await cluster.open('n1', { log: founder.log });
  await expect(node.propose(word('more'))).rejects.toThrow('second cluster');
  await expect(node.read(() => 0, { consistency: 'local' })).rejects.toThrow('second cluster');
  expect(node.unreadiness).toContain('second cluster');
});

it('a node serves again when the members of the second cluster were started with empty volumes', async () => {
  await using cluster = new TestCluster();
  const { founder, others } = await foundedTwice(cluster);
  expect(founder.node.unreadiness).toContain('start each with an empty volume');
  for (const { node } of others) await node.close();
  for (const { id } of others) await cluster.open(id);
  await untilReady(founder);
  expect(await founder.node.read(() => founder.words.list)).toEqual(['new']);
});

it('emptied listed members found no cluster after other members have reached them, also after a restart', async () => {
  await using cluster = new TestCluster(failoverElections);
  const survivors = await withoutListed(cluster);
  const options = { initialMembers: three, foundingWaitMs: 2000 };
  const [first] = await Promise.all(three.map(({ id }) => cluster.open(id, options)));
  expect(await untilEvent(first!, 'founding-waits')).toMatchObject({ why: 'known-elsewhere' });
  for (const { node } of [...survivors, first!]) await node.close();
  const restarted = await cluster.open('n1', { ...options, log: first!.log });
  expect(await untilEvent(restarted, 'founding-waits')).toMatchObject({
    message: expect.stringContaining('has n1 as a member with another volume') as string,
  });
});

it('a cluster of emptied listed members stops serving when members of the old one reach it', async () => {
  await using cluster = new TestCluster(failoverElections);
  const survivors = await withoutListed(cluster);
  for (const each of survivors) cluster.isolate(each);
  const emptied = await Promise.all(
    three.map(({ id }) => cluster.open(id, { initialMembers: three })),
  );
  for (const each of emptied) await untilReady(each);
  cluster.network.heal();
  for (const each of emptied) {
    await untilEvent(each, 'founded-twice');
    await expect(each.node.propose(word('a'))).rejects.toMatchObject({ outcome: 'not-applied' });
  }
  expect(survivors.flatMap((each) => eventsOf(each, 'founded-twice'))).toEqual([]);
});

it('a node that is alone in its cluster stops serving if a listed member belongs to another one', async () => {
  await using cluster = new TestCluster();
  const [first, second] = [await cluster.open('n1'), await cluster.open('n2')];
  for (const { node } of [first, second]) await node.bootstrap();
  await first.node.close();
  const listed = await cluster.open('n1', { log: first.log, initialMembers: three });
  await until(listed, ({ removed }) => removed);
  expect(listed.node.unreadiness).toContain(second.node.status.clusterId);
});

it('an emptied member whose list names only itself is taken back by the members that dial it', async () => {
  await using cluster = new TestCluster();
  const [first] = await cluster.form(3);
  await first.node.propose(word('kept'));
  await first.node.close();
  const emptied = await cluster.open('n1', { initialMembers: listOf('n1'), foundingWaitMs: 2000 });
  await untilReady(emptied);
  expect(emptied.words.list).toEqual(['kept']);
});
