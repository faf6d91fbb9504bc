import { eventually } from '@quorate/test-kit';
import { expect, it } from 'vitest';
import type { PeerDirectory } from '../transport/peer-directory.js';
import {
  failoverElections,
  isVoter,
  TestCluster,
  until,
  untilReady,
  word,
} from './test/cluster.js';
import { KeptWords, TestSnapshots } from './test/snapshots.js';

it('a new member is not ready before it has the snapshot and its vote is committed', async () => {
  await using cluster = new TestCluster();
  const withSnapshots = () => ({
    stateMachine: new KeptWords(),
    snapshots: new TestSnapshots(),
    limits: { trailingEntries: 0 },
  });
  const { node: leader } = await cluster.open('n1', withSnapshots());
  await leader.bootstrap();
  const { index } = await leader.propose(word('x'.repeat(100_000)));
  await leader.snapshot();
  const joining = await cluster.open('n2', withSnapshots());
  const ready = untilReady(joining);
  await leader.membership.add({ id: 'n2', address: 'n2:1' });
  const status = await ready;
  expect(status.appliedIndex).toBeGreaterThan(index);
  expect([isVoter(status), status.configurationCommitted]).toEqual([true, true]);
});

it('a permanent learner is ready when it has caught up', async () => {
  await using cluster = new TestCluster();
  const [leader] = await cluster.form(1);
  await leader.node.propose(word('a'));
  const learner = await cluster.open('n2');
  await leader.node.membership.add({ id: 'n2', address: 'n2:1', learner: true });
  expect(isVoter(await untilReady(learner))).toBe(false);
  expect(learner.words.list).toEqual(['a']);
});

it('a restarted voter that hears the leader but lacks one committed entry is not ready', async () => {
  await using cluster = new TestCluster();
  const [leader, , third] = await cluster.form(3);
  await untilReady(third!);
  await third!.node.close();
  await leader.node.propose(word('a'));
  const transport = cluster.network.transport('n3:1');
  const listen = transport.listen.bind(transport);
  let heartbeats = 0;
  transport.listen = (handler) =>
    listen({
      ...handler,
      received: (received) => {
        if (received.message.type !== 'heartbeat') return;
        heartbeats++;
        handler.received(received);
      },
    });
  const behind = await cluster.open('n3', { log: third!.log, transport });
  await until(behind, () => heartbeats > 5);
  expect(behind.node.unreadiness).toContain('has not caught up');
  expect(leader.node.status.lagging).toEqual(['n3']);
});

/** Three nodes, of which n3 can lose its connections to the others, while they still reach it. */
async function withFirewall(cluster: TestCluster) {
  const [leader] = await cluster.form(2);
  const transport = cluster.network.transport('n3:1');
  const listen = transport.listen.bind(transport);
  let isBlocked = false;
  transport.listen = (handler) => {
    const directory = Object.create(handler.directory!) as PeerDirectory;
    directory.addressOf = (id) => (isBlocked ? 'nowhere:1' : `${id}:1`);
    return listen({ ...handler, directory });
  };
  const follower = await cluster.join(await cluster.open('n3', { transport }), leader);
  await untilReady(follower);
  const block = () => {
    isBlocked = true;
    transport.setPeers([]);
    const { members } = follower.node.status.configuration;
    transport.setPeers(members.filter(({ id }) => id !== 'n3'));
  };
  return { leader, follower, block, unblock: () => (isBlocked = false) };
}

it('a follower that cannot connect to its leader becomes unready, and the leader notices', async () => {
  await using cluster = new TestCluster(failoverElections);
  const { leader, follower, block, unblock } = await withFirewall(cluster);
  block();
  await eventually(() => expect(follower.node.unreadiness).toMatch('cannot connect to the leader'));
  await eventually(() => expect(leader.node.internals.cutOff()).toEqual(['n3']));
  expect(follower.node.internals.replicaUnreadiness()).toBeNull();
  unblock();
  await untilReady(follower);
  expect(leader.node.internals.cutOff()).toEqual([]);
});

it('a follower stays ready during a brief reconnect', async () => {
  await using cluster = new TestCluster();
  const { leader, follower, block } = await withFirewall(cluster);
  block();
  await until(follower, ({ connections }) => connections.every(({ connected }) => !connected));
  expect([follower.node.unreadiness, leader.node.internals.cutOff()]).toEqual([null, []]);
});

it('a node that its state machine has stopped is not ready, and names the error', async () => {
  await using cluster = new TestCluster();
  const apply = () => {
    throw new Error('unknown command');
  };
  const { node } = await cluster.open('n1', { stateMachine: { apply } });
  await node.bootstrap();
  expect(node.unreadiness).toBeNull();
  await Promise.allSettled([node.propose(word('a')), node.closed]);
  expect(node.unreadiness).toBe('n1 has stopped because of an error, which its log shows.');
});
