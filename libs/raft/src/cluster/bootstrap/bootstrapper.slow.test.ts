import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { memoryLog } from '../../storage/memory-log.js';
import type { InitialMember } from '../../transport/hello-parts.js';
import type { RaftStatus } from '../../node/status.js';
import {
  eventsOf,
  isVoter,
  leads,
  listOf,
  quickElections,
  TestCluster,
  type TestNode,
  until,
  untilEvent,
  word,
} from '../../node/test/cluster.js';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster[Symbol.asyncDispose]());

const three = listOf('n1', 'n2', 'n3');
const timing = quickElections;

const open = (id: string, initialMembers: readonly InitialMember[] = three): Promise<TestNode> =>
  cluster.open(id, { initialMembers, timing });

async function openAll(...ids: readonly string[]): Promise<TestNode[]> {
  const nodes: TestNode[] = [];
  for (const id of ids) nodes.push(await open(id));
  return nodes;
}

const votersOf = ({ configuration }: RaftStatus) =>
  configuration.members.filter(({ role }) => role === 'voter').map(({ id }) => id);

describe('nodes with the same list of initial members', () => {
  it.each([[['n1', 'n2', 'n3']], [['n3', 'n2', 'n1']]])(
    'bootstrap one cluster with all of them when they start in the order %s',
    async (order) => {
      const nodes = await openAll(...order);
      for (const each of nodes) await until(each, isVoter);
      const leader = await cluster.leaderOf(...nodes);
      await leader.node.propose(word('a'));
      expect(votersOf(leader.node.status)).toEqual(['n1', 'n2', 'n3']);
      expect(new Set(nodes.map(({ node }) => node.status.clusterId)).size).toBe(1);
    },
  );

  it('add a member again that has lost its volume, even if it was the founder', async () => {
    const nodes = await openAll('n1', 'n2', 'n3');
    const leader = await cluster.leaderOf(...nodes);
    await leader.node.propose(word('kept'));
    await nodes[0]!.node.close();
    const emptied = await open('n1');
    await until(emptied, isVoter);
    expect(await emptied.node.read(() => emptied.words.list)).toEqual(['kept']);
    expect(emptied.node.status.clusterId).toBe(nodes[1]!.node.status.clusterId);
  });

  it('say only that their cluster has not contacted an empty node, which may be a member', async () => {
    await cluster.leaderOf(...(await openAll('n1', 'n2', 'n3')));
    const advice =
      /has not contacted n4 yet. If n4 is a member.*Otherwise, add n4 at.*one machine at a time/;
    expect(await untilEvent(await open('n4'), 'founding-waits')).toMatchObject({
      message: expect.stringMatching(advice) as string,
    });
  });

  it('answer calls that were made before the cluster was bootstrapped', async () => {
    const third = await open('n3');
    const written = third.node.propose(word('early'));
    await openAll('n2', 'n1');
    expect(await written).toMatchObject({ result: 1 });
  });

  it('reject a call with the names of the missing members if the cluster is not bootstrapped in time', async () => {
    const alone = await open('n1');
    await expect(alone.node.propose(word('a'), { timeoutMs: 100 })).rejects.toMatchObject({
      code: 'not-bootstrapped',
      retryable: true,
      message: expect.stringMatching(/when all initial members are running.*n2 and n3/) as string,
    });
    expect(alone.node.status.awaited).toContain('n2 and n3');
    await expect(alone.node.bootstrap()).rejects.toMatchObject({
      code: 'not-bootstrapped',
      message: expect.stringMatching(/n2 and n3.*start it without the list/) as string,
    });
  });

  it('bootstrap no new cluster while the members with data are down, and rejoin the old one when they return', async () => {
    const five = listOf('n1', 'n2', 'n3', 'n4', 'n5');
    const nodes = await Promise.all(five.map(({ id }) => open(id, five)));
    const leader = await cluster.leaderOf(...nodes);
    await leader.node.propose(word('kept'));
    for (const each of nodes) await until(each, ({ lastIndex }) => lastIndex >= 3);
    for (const { node } of nodes) await node.close();
    const emptied = [await open('n1', five), await open('n2', five)];
    for (const each of emptied) await untilEvent(each, 'founding-waits');
    expect(eventsOf(emptied[0]!, 'founding')).toEqual([]);
    for (const { id, log } of nodes.slice(2)) {
      await cluster.open(id, { log, initialMembers: five, timing });
    }
    for (const each of emptied) {
      await until(each, isVoter);
      expect(await each.node.read(() => each.words.list)).toEqual(['kept']);
    }
  });

  it('bootstrap a new cluster if the founder loses its volume after others have voted for it', async () => {
    const others = [await open('n2'), await open('n3')];
    const transport = cluster.network.transport('n1:1');
    const { node: lost } = await cluster.open('n1', {
      initialMembers: three,
      timing,
      transport: {
        listen: (handler) => transport.listen(handler),
        setPeers: (peers) => transport.setPeers(peers),
        send: (to, message) => {
          if (message.type === 'vote-request') transport.send(to, message);
        },
        probe: (address) => transport.probe(address),
        close: () => transport.close(),
      },
    });
    await until(others[0]!, ({ votedFor }) => votedFor === 'n1');
    await lost.close();
    expect(others.map(({ node }) => node.status.lastIndex)).toEqual([0, 0]);
    const founder = await open('n1');
    for (const each of [founder, ...others]) await until(each, isVoter);
    const { clusterId } = founder.node.status;
    expect(others.map(({ node }) => node.status.clusterId)).toEqual([clusterId, clusterId]);
  });

  it('bootstrap their cluster as soon as the disk of the founder accepts writes again', async () => {
    const log = memoryLog();
    const adopt = log.adopt.bind(log);
    let isFull = true;
    log.adopt = (id) => (isFull ? Promise.reject(new Error('disk full')) : adopt(id));
    const founder = await cluster.open('n1', { log, initialMembers: three, timing });
    await openAll('n2', 'n3');
    expect(await untilEvent(founder, 'founding-failed')).toMatchObject({ error: 'disk full' });
    isFull = false;
    await until(founder, leads);
  });

  it('bootstrap no cluster while their lists differ, and report the difference', async () => {
    const other = listOf('n1', 'n3', 'n2');
    const nodes = [await open('n1'), await open('n2'), await open('n3', other)];
    const [first, , third] = await Promise.all(
      nodes.map((each) => untilEvent(each, 'founding-waits')),
    );
    expect(first).toMatchObject({ why: 'different-list' });
    expect(first).toMatchObject({ message: expect.stringContaining('n3 has n3=n3:1') as string });
    expect(third).toMatchObject({ why: 'different-list' });
    for (const each of nodes) expect(each.node.status.lastIndex).toBe(0);
  });

  it('say that each node needs its own id if they all have the same', async () => {
    const options = { initialMembers: three, timing };
    const first = await cluster.open('n1', options);
    await cluster.open('n1', { ...options, transport: cluster.network.transport('n2:1') });
    await expect.poll(() => first.node.status.awaited, { timeout: 50_000 }).toMatch(/n1 responds/);
    expect(first.node.status.awaited).toMatch(/each node needs its own id.*empty volume/);
  });

  it('add a node again that has voted in their cluster but has no entry of it', async () => {
    const nodes = await openAll('n1', 'n2', 'n3');
    for (const each of nodes) await until(each, isVoter);
    await nodes[2]!.node.close();
    const log = memoryLog();
    await log.open('n3');
    await log.adopt(nodes[0]!.node.status.clusterId!);
    await log.close();
    const emptied = await cluster.open('n3', { log, initialMembers: three, timing });
    await until(emptied, isVoter);
  });

  it('do not replace a member that still runs by another node with the same id', async () => {
    const nodes = await openAll('n1', 'n2', 'n3');
    for (const each of nodes) await until(each, isVoter);
    const leader = await cluster.leaderOf(...nodes);
    const double = await cluster.open('n3', {
      initialMembers: three,
      timing,
      transport: cluster.network.transport('elsewhere:1'),
    });
    expect(await untilEvent(leader, 'not-taken-back')).toMatchObject({
      peer: 'n3',
      reason: expect.stringContaining('a different id, or stop the old node') as string,
    });
    expect(double.node.status.lastIndex).toBe(0);
    // The test cluster only closes the latest node with an id.
    await nodes[2]!.node.close();
  });
});

describe('a node that founds a cluster alone', () => {
  it('refuses to do so if an existing cluster knows it with another volume', async () => {
    const [first, second] = await cluster.form(3);
    await first.node.close();
    const emptied = await cluster.open('n1', { timing, foundingWaitMs: 2000 });
    await expect(emptied.node.bootstrap()).rejects.toMatchObject({
      code: 'already-bootstrapped',
      outcome: 'not-applied',
      message: expect.stringContaining(second!.node.status.clusterId ?? '') as string,
    });
    expect(emptied.node.status.clusterId).toBeNull();
  });

  it('names the wait and how to skip it, if the timeout ends first', async () => {
    const { node } = await cluster.open('n1', { timing, foundingWaitMs: 600_000 });
    await expect(node.bootstrap({ timeoutMs: 1 })).rejects.toMatchObject({
      code: 'deadline',
      outcome: 'not-applied',
      message: expect.stringContaining('foundingWaitMs: 0') as string,
    });
    await node.bootstrap({ listenMs: 0 });
  });

  it('stops listening when it closes', async () => {
    const { node } = await cluster.open('n1', { timing, foundingWaitMs: 600_000 });
    const stopped = expect(node.bootstrap()).rejects.toMatchObject({ code: 'stopped' });
    await node.close();
    await stopped;
  });

  it('refuses all requests if an existing cluster that knows it contacts it later', async () => {
    const [first, second] = await cluster.form(3);
    await first.node.close();
    for (const id of ['n2', 'n3']) cluster.network.cut('n1:1', `${id}:1`);
    const emptied = await cluster.open('n1', { timing });
    await emptied.node.bootstrap();
    await emptied.node.propose(word('lost'));
    cluster.network.heal();
    expect(await untilEvent(emptied, 'founded-twice')).toMatchObject({
      clusterId: second!.node.status.clusterId,
    });
    await expect(emptied.node.propose(word('more'))).rejects.toMatchObject({ code: 'removed' });
    await expect(emptied.node.read(() => 0)).rejects.toMatchObject({ code: 'removed' });
    expect(leads(emptied.node.status)).toBe(false);
  });
});
