import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { memoryLog } from '../storage/memory-log.js';
import { memorySnapshots } from '../storage/snapshots/memory-snapshots.js';
import type { RaftStatus } from '../node/status.js';
import {
  hasApplied,
  isVoter,
  listOf,
  quickElections,
  TestCluster,
  type TestNode,
  until,
  untilReady,
  word,
} from '../node/test/cluster.js';
import { KeptWords } from '../node/test/snapshots.js';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster[Symbol.asyncDispose]());

const roles = ({ configuration }: RaftStatus) => {
  return configuration.members.map(({ id, role }) => `${id} ${role}`);
};

describe('a change of voters that no quorum has confirmed', () => {
  it.each([
    ['leader', 0],
    ['follower', 1],
  ])(
    'fails at the %s as not applied, names the stopped voter, and blocks no write',
    async (_, at) => {
      const nodes = await cluster.form(3);
      const { node } = nodes[at]!;
      await node.propose(word('before'));
      await nodes[2]!.node.close();
      const removal = node.membership
        .remove('n2', { timeoutMs: 1500 })
        .catch((error: unknown) => error);
      await node.propose(word('during'));
      expect(await removal).toMatchObject({
        code: 'peer-unreachable',
        outcome: 'not-applied',
        message: expect.stringContaining('without a quorum: n3 did not store') as string,
      });
      await node.membership.remove('n3');
      await node.propose(word('after'));
      expect(roles(node.status)).toEqual(['n1 voter', 'n2 voter']);
    },
  );

  it('has an unknown outcome if the leader does not respond to the forwarded request', async () => {
    const transport = cluster.network.transport('n2:1');
    const [first] = await cluster.form(1);
    const { node } = await cluster.join(await cluster.open('n2', { transport }), first);
    await node.propose(word('before'));
    const send = transport.send.bind(transport);
    vi.spyOn(transport, 'send').mockImplementation((...sent) => {
      if (sent[1].type !== 'membership-request') send(...sent);
    });
    const removal = node.membership.remove('n1', { timeoutMs: 300 });
    await expect(removal).rejects.toMatchObject({ code: 'deadline', outcome: 'unknown' });
  });

  it('succeeds if the missing voter returns before the timeout', async () => {
    const [first, , third] = await cluster.form(3);
    await third!.node.close();
    const removal = first.node.membership.remove('n2', { timeoutMs: 50_000 });
    await first.node.propose(word('during'));
    await cluster.open('n3', { log: third!.log });
    await removal;
    expect(roles(first.node.status)).toEqual(['n1 voter', 'n3 voter']);
  });
});

describe('adding a member', () => {
  it('a new member becomes a voter automatically, and the cluster records its attributes', async () => {
    const first = await cluster.open('n1');
    await first.node.bootstrap();
    await first.node.propose(word('before'));
    const second = await cluster.open('n2', { attributes: { http: 'http://n2' } });
    await cluster.join(second, first);
    const { configuration, clusterId } = second.node.status;
    expect(configuration.members.find(({ id }) => id === 'n2')).toMatchObject({
      address: 'n2:1',
      attributes: { http: 'http://n2' },
      incarnation: second.node.status.incarnation,
    });
    expect(clusterId).toBe(first.node.status.clusterId);
    expect(await second.node.read(() => second.words.list)).toEqual(['before']);
  });

  it('a new member serves the first read and write after `add` has resolved', async () => {
    const [first] = await cluster.form(1);
    await first.node.propose(word('before'));
    const { node, words } = await cluster.open('n2');
    await first.node.membership.add({ id: 'n2', address: 'n2:1' });
    const [seen] = await Promise.all([node.read(() => words.list[0]), node.propose(word('after'))]);
    expect([seen, words.list]).toEqual(['before', ['before', 'after']]);
  });

  it('calls at a node that knows its cluster wait for the log, also local reads', async () => {
    const [first] = await cluster.form(1);
    const log = memoryLog();
    const blank = await cluster.open('n2', { log });
    await log.adopt(first.node.status.clusterId!);
    await blank.node.close();
    const { node, words } = await cluster.open('n2', { log });
    const calls = Promise.all([
      node.read(() => 'local', { consistency: 'local' }),
      node.read(() => 'bounded', { consistency: 'bounded', maxStaleMs: 60_000 }),
      node.propose(word('a')).then(() => words.list),
    ]);
    const [answers] = await Promise.all([
      calls,
      first.node.membership.add({ id: 'n2', address: 'n2:1' }),
    ]);
    expect(answers).toEqual(['local', 'bounded', ['a']]);
  });

  it('a removed member serves the first write after it has been added again', async () => {
    const [first, second] = await cluster.form(2);
    await first.node.membership.remove('n2');
    await until(second!, ({ removed }) => removed);
    await first.node.membership.add({ id: 'n2', address: 'n2:1' });
    await second!.node.propose(word('again'));
    expect(second!.words.list).toEqual(['again']);
  });

  it('`add` has an unknown outcome if the new member stops after it was probed, and can be repeated', async () => {
    const transport = cluster.network.transport('n1:1');
    const first = await cluster.open('n1', { transport });
    const { node } = first;
    await node.bootstrap();
    const second = await cluster.open('n2');
    const identity = await node.membership.probe('n2:1');
    await second.node.close();
    vi.spyOn(transport, 'probe').mockResolvedValueOnce(identity);
    await expect(node.membership.add({ id: 'n2', address: 'n2:1' })).rejects.toMatchObject({
      code: 'peer-unreachable',
      outcome: 'unknown',
      message: expect.stringContaining('n2 has not confirmed that it has joined') as string,
    });
    expect(roles(node.status)).toEqual(['n1 voter', 'n2 learner']);
    await cluster.join(await cluster.open('n2', { log: second.log }), first);
  });

  it('`add` fails at its timeout if the new member responds, but does not join', async () => {
    const [{ node }] = await cluster.form(1);
    const second = await cluster.open('n2');
    vi.spyOn(second.log, 'adopt').mockRejectedValue(new Error('disk full'));
    const adding = node.membership.add({ id: 'n2', address: 'n2:1' }, { timeoutMs: 500 });
    await expect(adding).rejects.toMatchObject({ code: 'deadline', outcome: 'unknown' });
  });

  it.each(['winner', 'loser'])(
    'of two clusters that add one node at the same time, one fails, and its advice leaves only the %s',
    async (kept) => {
      const shared = await cluster.open('n1');
      const founders = [await cluster.open('n2'), await cluster.open('n3')];
      for (const { node } of founders) await node.bootstrap();
      for (const { node } of founders) await node.barrier();
      const results = await Promise.allSettled(
        founders.map(({ node }) => node.membership.add({ id: 'n1', address: 'n1:1' })),
      );
      const { clusterId } = shared.node.status;
      const at = founders.findIndex(({ node }) => node.status.clusterId === clusterId);
      const [winner, loser] = [founders[at]!, founders[1 - at]!];
      expect(results[at]).toMatchObject({ status: 'fulfilled' });
      expect(results[1 - at]).toMatchObject({
        reason: {
          code: 'cluster-mismatch',
          outcome: 'unknown',
          message: expect.stringContaining(`has joined the cluster ${clusterId}`) as string,
        },
      });

      const [member, others] = kept === 'winner' ? [winner, [loser]] : [loser, [winner, shared]];
      await Promise.all(others.map(({ node }) => node.close()));
      for (const { id } of others) await cluster.join(await cluster.open(id), member);
      await member.node.propose(word('a'));
      await until(member, (status) => roles(status).every((role) => role.endsWith('voter')));
      expect(member.node.status.configuration.members).toHaveLength(3);
      if (kept === 'winner') await untilReady(shared);
    },
  );

  it('a member that was added with the option `learner` stays a learner until it is promoted', async () => {
    const [first] = await cluster.form(1);
    const second = await cluster.open('n2');
    await first.node.membership.add({ id: 'n2', address: 'n2:1', learner: true });
    const { index } = await first.node.propose(word('a'));
    await until(second, hasApplied(index));
    expect(roles(first.node.status)).toEqual(['n1 voter', 'n2 learner']);
    await second.node.membership.promote('n2');
    await until(first, (status) => roles(status).includes('n2 voter'));
    await first.node.membership.demote('n2');
    expect(roles(first.node.status)).toEqual(['n1 voter', 'n2 learner']);
  });

  it('adding an existing member changes nothing, at any node', async () => {
    const nodes = await cluster.form(3);
    const { index } = nodes[0].node.status.configuration;
    for (const { node } of nodes) {
      const again = await node.membership.add({ id: 'n2', address: 'n2:1' });
      expect(again.index).toBe(index);
    }
    expect(nodes[0].node.status.configuration.index).toBe(index);
  });

  it('adding or promoting a voter again succeeds at any node after a restart from snapshots', async () => {
    const initialMembers = listOf('n1', 'n2', 'n3');
    const volumes = initialMembers.map(({ id }) => ({
      id,
      log: memoryLog(),
      snapshots: memorySnapshots(),
    }));
    const openAll = () =>
      Promise.all(
        volumes.map(({ id, ...volume }) =>
          cluster.open(id, {
            ...volume,
            initialMembers,
            stateMachine: new KeptWords(),
            timing: quickElections,
          }),
        ),
      );
    const before = await openAll();
    for (const { node } of before) await node.barrier();
    for (const { node } of before) await node.snapshot();
    await Promise.all(before.map(({ node }) => node.close()));
    for (const { node } of await openAll()) {
      const { index } = node.status.configuration;
      expect(await node.membership.add({ id: 'n2', address: 'n2:1' })).toMatchObject({ index });
      expect(await node.membership.promote('n2')).toMatchObject({ index });
    }
  });

  it('members that are added by simultaneous calls join one after another', async () => {
    const [first] = await cluster.form(1);
    const others = [await cluster.open('n2'), await cluster.open('n3'), await cluster.open('n4')];
    await Promise.all(others.map((other) => cluster.join(other, first)));
    expect(first.node.status.configuration.members).toHaveLength(4);
  });

  it('adding an unreachable node, or one with another id or cluster, is refused and changes nothing', async () => {
    const [first] = await cluster.form(1);
    const stranger = await cluster.open('other');
    const { configuration } = first.node.status;
    const { membership } = first.node;

    const mismatch = membership.add({ id: 'n2', address: 'other:1' });
    await expect(mismatch).rejects.toMatchObject({ code: 'peer-mismatch', outcome: 'not-applied' });
    await expect(mismatch).rejects.toThrow('other responds at other:1, not n2');

    const unreachable = membership.add({ id: 'n2', address: 'n2:1' });
    await expect(unreachable).rejects.toMatchObject({
      code: 'peer-unreachable',
      outcome: 'not-applied',
    });

    await stranger.node.bootstrap();
    const foreign = membership.add({ id: 'other', address: 'other:1' });
    await expect(foreign).rejects.toMatchObject({ code: 'cluster-mismatch' });
    await expect(foreign).rejects.toThrow(stranger.node.status.clusterId ?? '');
    await expect(foreign).rejects.toThrow(first.node.status.clusterId ?? '');
    await expect(foreign).rejects.toThrow(/first remove other there.*empty its volume/);
    await expect(foreign).rejects.toThrow('empty its volume, start it without bootstrapping');

    await expect(membership.add({ id: 'n 2', address: 'n2:1' })).rejects.toThrow('id must be');
    await expect(membership.add({ id: 'n2', address: 'n2' })).rejects.toThrow('address must be');
    expect(first.node.status.configuration).toBe(configuration);
  });
});

describe('adding a member at a node that belongs to no cluster', () => {
  it('a blank node that should add itself explains where to send the request', async () => {
    const blank = await cluster.open('n1');
    const itself = blank.node.membership.add({ id: 'n1', address: 'n1:1' });
    await expect(itself).rejects.toMatchObject({ code: 'peer-mismatch', outcome: 'not-applied' });
    await expect(itself).rejects.toThrow('send the request to a member of that cluster');
  });

  it('a blank node that should add a member of a cluster explains where to send the request', async () => {
    await cluster.form(1);
    const blank = await cluster.open('n2');
    const reversed = blank.node.membership.add({ id: 'n1', address: 'n1:1' });
    await expect(reversed).rejects.toMatchObject({ code: 'cluster-mismatch' });
    await expect(reversed).rejects.toThrow('send the request to n1 and name n2');
  });
});

describe('a member with an emptied volume', () => {
  it('a node with an emptied volume does not count as a member until it is added again', async () => {
    const [first, , third] = await cluster.form(3);
    await first.node.propose(word('kept'));
    await third!.node.close();
    const emptied = await cluster.open('n3');
    await first.node.propose(word('meanwhile'));
    expect(emptied.node.status).toMatchObject({ clusterId: null, lastIndex: 0, term: 0 });
    await cluster.join(emptied, first);
    expect(await emptied.node.read(() => emptied.words.list)).toEqual(['kept', 'meanwhile']);
    expect(roles(emptied.node.status)).toEqual(['n1 voter', 'n2 voter', 'n3 voter']);
  });
});

describe('several changes at once', () => {
  it('adding two voters uses joint consensus, and resolves when the new configuration is committed', async () => {
    const [first] = await cluster.form(1);
    const [second, third] = [await cluster.open('n2'), await cluster.open('n3')];
    const changed = await first.node.membership.change({
      add: [
        { id: 'n2', address: 'n2:1' },
        { id: 'n3', address: 'n3:1' },
      ],
      promote: ['n2', 'n3'],
    });
    const { configuration, configurationCommitted } = first.node.status;
    expect(configuration).toMatchObject({ index: changed.index, outgoing: null });
    expect(configurationCommitted).toBe(true);
    expect(roles(first.node.status)).toEqual(['n1 voter', 'n2 voter', 'n3 voter']);
    const { index } = await first.node.propose(word('a'));
    for (const other of [second, third]) await until(other, hasApplied(index));
  });

  it('one call at a follower can replace a voter', async () => {
    const [, second] = await cluster.form(3);
    await cluster.open('n4');
    await second!.node.membership.add({ id: 'n4', address: 'n4:1', learner: true });
    await second!.node.membership.change({ promote: ['n4'], remove: ['n3'] });
    expect(roles(second!.node.status)).toEqual(['n1 voter', 'n2 voter', 'n4 voter']);
  });

  it('one call can replace the leader, and still resolves there', async () => {
    const [first, second] = await cluster.form(2);
    for (const id of ['n3', 'n4']) {
      await cluster.open(id);
      await first.node.membership.add({ id, address: `${id}:1`, learner: true });
    }
    await first.node.membership.change({ promote: ['n3', 'n4'], remove: ['n1', 'n2'] });
    await until(first, ({ removed }) => removed);
    await until(second!, ({ removed }) => removed);
    await expect(second!.node.propose(word('a'))).rejects.toMatchObject({
      code: 'removed',
      outcome: 'not-applied',
      retryable: false,
    });
  });

  it('a change is refused if the configuration is not the expected one, and the error names its index', async () => {
    const [first] = await cluster.form(2);
    const { configuration } = first.node.status;
    const expectedIndex = configuration.index - 1;
    const late = first.node.membership.change({ demote: ['n2'] }, { expectedIndex });
    await expect(late).rejects.toMatchObject({
      code: 'configuration-changed',
      outcome: 'not-applied',
      retryable: false,
    });
    await expect(late).rejects.toThrow(`n1 now has configuration ${configuration.index}`);
    await first.node.membership.demote('n2', { expectedIndex: configuration.index });
    expect(roles(first.node.status)).toEqual(['n1 voter', 'n2 learner']);
  });

  it('changes that contradict each other are refused', async () => {
    const [first] = await cluster.form(1);
    const { membership } = first.node;
    const twice = membership.change({ promote: ['n2'], demote: ['n2'] });
    await expect(twice).rejects.toMatchObject({ code: 'invalid-argument' });
    await expect(twice).rejects.toThrow('n2');
  });

  it('a change is not applied if the new voters do not respond', async () => {
    const [first] = await cluster.form(1);
    const [second, third] = [await cluster.open('n2'), await cluster.open('n3')];
    for (const id of ['n2', 'n3']) {
      await first.node.membership.add({ id, address: `${id}:1`, learner: true });
    }
    await second.node.close();
    await third.node.close();
    const stuck = first.node.membership.change({ promote: ['n2', 'n3'] }, { timeoutMs: 300 });
    await expect(stuck).rejects.toMatchObject({ code: 'peer-unreachable', outcome: 'not-applied' });
    await first.node.propose(word('after'));
  });
});

describe('adding a member with a new address', () => {
  /** Closes a node and opens it on its own log at another address. */
  async function move({ id, node, log }: TestNode, address: string): Promise<TestNode> {
    await node.close();
    return cluster.open(id, { log, transport: cluster.network.transport(address) });
  }

  it('adding a follower with its new address lets the others reach it again', async () => {
    const [first, second, third] = await cluster.form(3);
    const moved = await move(third!, 'n3:2');
    await first.node.membership.add({ id: 'n3', address: 'n3:2' });
    await second!.node.close();
    const { index } = await first.node.propose(word('a'));
    await until(moved, hasApplied(index));
    expect(roles(moved.node.status)).toEqual(['n1 voter', 'n2 voter', 'n3 voter']);
  });

  it('adding a former leader with its new address lets it lead again', async () => {
    const [first, second] = await cluster.form(3);
    const moved = await move(first, 'n1:2');
    const leader = await cluster.leaderOf(second!, moved);
    await leader.node.membership.add({ id: 'n1', address: 'n1:2' });
    await until(moved, ({ leader: known }) => known !== null);
    if (leader !== moved) await leader.node.transferLeadership('n1');
    await until(moved, ({ role }) => role === 'leader');
    const { index } = await moved.node.propose(word('a'));
    await until(second!, hasApplied(index));
    const { configuration } = second!.node.status;
    expect(configuration.members.find(({ id }) => id === 'n1')?.address).toBe('n1:2');
  });

  it('adding a member with the address of another one is refused', async () => {
    const [first, , third] = await cluster.form(3);
    await third!.node.close();
    await cluster.open('n4', { transport: cluster.network.transport('n3:1') });
    const double = first.node.membership.add({ id: 'n4', address: 'n3:1' });
    await expect(double).rejects.toMatchObject({
      code: 'address-in-use',
      outcome: 'not-applied',
      retryable: false,
    });
  });
});

describe('removing a member', () => {
  it('the remaining members continue in the same term after a removal', async () => {
    const [first, second, third] = await cluster.form(3);
    await second!.node.membership.remove('n3');
    await until(first, ({ configuration }) => configuration.members.length === 2);
    const { term } = first.node.status;
    await third!.node.close();
    await first.node.propose(word('a'));
    expect(first.node.status.term).toBe(term);
    expect(first.node.status.connections.map(({ id }) => id)).toEqual(['n2']);
  });

  it('a removed node is inactive, also after a restart, even if it was disconnected meanwhile', async () => {
    const [first, second, third] = await cluster.form(3);
    cluster.isolate(third!);
    await first.node.membership.remove('n3');
    cluster.network.heal();
    await until(third!, ({ removed }) => removed);
    await expect(third!.node.read(() => 0)).rejects.toMatchObject({ code: 'removed' });
    await third!.node.close();
    const again = await cluster.open('n3', { log: third!.log });
    await until(again, ({ removed }) => removed);
    expect(again.node.status.electionInMs).toBeNull();
    const { term } = first.node.status;
    await second!.node.propose(word('a'));
    expect(first.node.status.term).toBe(term);
  });

  it('the leader can be removed, and another member is elected', async () => {
    const [first, second, third] = await cluster.form(3);
    await first.node.membership.remove('n1');
    const leader = await cluster.leaderOf(second!, third!);
    await leader.node.propose(word('a'));
    expect(roles(leader.node.status)).toEqual(['n2 voter', 'n3 voter']);
  });

  it('removing an unknown member or the last voter is refused', async () => {
    const [first] = await cluster.form(1);
    const { membership } = first.node;
    await expect(membership.remove('n9')).rejects.toMatchObject({ code: 'unknown-member' });
    await expect(membership.remove('n1')).rejects.toMatchObject({ code: 'last-voter' });
    expect(isVoter(first.node.status)).toBe(true);
  });
});
