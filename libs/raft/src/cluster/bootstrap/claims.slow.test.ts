import { expect, it, vi } from 'vitest';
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
} from '../../node/test/cluster.js';

const three = listOf('n1', 'n2', 'n3');

/** n1 has lost its volume and bootstrapped a second cluster. Then n2 and n3 have reached it. */
async function bootstrappedTwice(cluster: TestCluster) {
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
  const { founder, others } = await bootstrappedTwice(cluster);
  for (const { node } of [founder, ...others]) await node.close();
  const { node } = await cluster.open('n1', { log: founder.log });
  await expect(node.propose(word('more'))).rejects.toThrow('second cluster');
  await expect(node.read(() => 0, { consistency: 'local' })).rejects.toThrow('second cluster');
  expect(node.unreadiness).toContain('second cluster');
});

it('a node serves again when the members of the second cluster were started with empty volumes', async () => {
  await using cluster = new TestCluster();
  const { founder, others } = await bootstrappedTwice(cluster);
  expect(founder.node.unreadiness).toContain('start each with an empty volume');
  for (const { node } of others) await node.close();
  for (const { id } of others) await cluster.open(id);
  await untilReady(founder);
  expect(await founder.node.read(() => founder.words.list)).toEqual(['new']);
});

it('emptied listed members bootstrap no cluster after other members have reached them, also after a restart', async () => {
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

/** The listed members are set up anew. The other members of their old cluster cannot reach them yet. */
async function setUpAnew(cluster: TestCluster, oldSize: number) {
  const old = await cluster.form(oldSize);
  for (const { node } of old.slice(0, 2).reverse()) await node.close();
  const leftovers = old.slice(2);
  for (const { id } of leftovers) {
    for (const listed of ['n1', 'n2']) cluster.network.cut(`${id}:1`, `${listed}:1`);
  }
  const initialMembers = listOf('n1', 'n2');
  const fresh = await Promise.all(
    initialMembers.map(({ id }) => cluster.open(id, { initialMembers })),
  );
  for (const each of fresh) await untilReady(each);
  return { fresh, leftovers };
}

it('a cluster of several voters reports a member of an old cluster without a leader, and keeps serving', async () => {
  await using cluster = new TestCluster(failoverElections);
  const { fresh, leftovers } = await setUpAnew(cluster, 3);
  const [{ node, log }] = leftovers as [TestNode];
  await node.close();
  await cluster.open('n3', { log });
  cluster.network.heal();
  for (const each of fresh) {
    expect(await untilEvent(each, 'stranger-refused')).toMatchObject({
      peer: 'n3',
      clusterId: node.status.clusterId,
    });
    await each.node.propose(word('a'));
    await each.node.read(() => 0, { consistency: 'local' });
    expect(eventsOf(each, 'founded-twice')).toEqual([]);
  }
});

it('a cluster of several voters stops serving when an old cluster that has a leader reaches it', async () => {
  await using cluster = new TestCluster(failoverElections);
  const { fresh, leftovers } = await setUpAnew(cluster, 5);
  await cluster.leaderOf(...leftovers);
  cluster.network.heal();
  for (const each of fresh) {
    await untilEvent(each, 'founded-twice');
    await expect(each.node.propose(word('a'))).rejects.toMatchObject({ outcome: 'not-applied' });
  }
  expect(leftovers.flatMap((each) => eventsOf(each, 'founded-twice'))).toEqual([]);
});

it('an emptied founder stops serving even if the old cluster has no leader', async () => {
  await using cluster = new TestCluster(failoverElections);
  const [first, second] = await cluster.form(2);
  for (const { node } of [second!, first]) await node.close();
  const founder = await cluster.open('n1');
  await founder.node.bootstrap();
  await cluster.open('n2', { log: second!.log });
  await untilEvent(founder, 'founded-twice');
  expect(founder.node.unreadiness).toContain(
    `quorate forget-cluster ${second!.node.status.clusterId}`,
  );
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

it('an emptied member founds no cluster when the member with its data has a new cluster id, as after a recovery', async () => {
  await using cluster = new TestCluster(failoverElections);
  const [first, second] = await cluster.form(2);
  await second!.node.close();
  await first.node.close();
  const claimant = await cluster.open('n2', { log: second!.log });
  const transport = cluster.network.transport('n1:1');
  const emptied = await cluster.open('n1', {
    transport,
    initialMembers: listOf('n1'),
    foundingWaitMs: 2000,
  });
  await untilEvent(emptied, 'founding-waits');
  cluster.isolate(emptied);
  await claimant.node.close();
  const recovered = await cluster.open('n2');
  await recovered.node.bootstrap();
  cluster.network.heal();
  const probe = vi.spyOn(transport, 'probe');
  await expect.poll(() => probe.mock.calls.length, { timeout: 20_000 }).toBeGreaterThan(1);
  await cluster.join(emptied, recovered);
  expect(emptied.node.status.clusterId).toBe(recovered.node.status.clusterId);
});
