import { describe, expect, test } from 'vitest';
import type { MembershipChange } from '../../src/core/configuration.js';
import type { NodeId } from '../../src/core/entry.js';
import { joining, Network, roles } from '../cluster/network.js';
import { member } from '../cluster/server.js';

const promote = (id: NodeId): MembershipChange => ({ type: 'promote', id });
const remove = (id: NodeId): MembershipChange => ({ type: 'remove', id });

/** S1 leads S2 and S3; S4 and S5 are learners that have caught up. */
function withLearners(): Network {
  const net = new Network({
    members: ['S1', 'S2', 'S3', member('S4', 'learner'), member('S5', 'learner')],
  });
  net.elect('S1');
  return net;
}

/**
 * Changes the voters from S1, S2, S3 to S3, S4, S5. The two configurations have majorities without a common
 * server (S1, S2 and S4, S5), so the change needs joint consensus.
 */
const replaceTwo = [promote('S4'), promote('S5'), remove('S1'), remove('S2')];

const outgoingIds = (net: Network, id: NodeId) =>
  net.status(id).configuration.outgoing?.map((one) => one.id) ?? null;

const leaderOf = (net: Network) =>
  net.ids.find((id) => net.server(id).isUp && net.status(id).role === 'leader');

describe('thesis §4.3 joint consensus', () => {
  test('a server uses the joint configuration as soon as it has the entry', () => {
    const net = withLearners();
    net.change('S1', replaceTwo);
    net.deliver({ to: 'S2' });
    for (const id of ['S1', 'S2']) {
      expect(roles(net, id)).toEqual({ S3: 'voter', S4: 'voter', S5: 'voter' });
      expect(outgoingIds(net, id)).toEqual(['S1', 'S2', 'S3', 'S4', 'S5']);
      expect(net.status(id).configurationCommitted).toBe(false);
    }
  });

  test('the leader replicates entries to all servers of both configurations', () => {
    const net = withLearners();
    net.change('S1', replaceTwo);
    net.take();
    net.propose('S1', 'x');
    const peers = net.status('S1').peers.map(({ id }) => id);
    expect(peers.sort()).toEqual(['S2', 'S3', 'S4', 'S5']);
  });

  test.each([
    ['a majority of only the old configuration', 'does not commit', ['S2'], false],
    ['a majority of only the new configuration', 'does not commit', ['S4', 'S5'], false],
    ['a majority of each configuration', 'commits', ['S3', 'S4'], true],
    ['a majority of each, without a common server,', 'commits', ['S2', 'S4', 'S5'], true],
  ] as const)('%s %s an entry', (_who, _what, holding, isCommitted) => {
    const net = withLearners();
    net.change('S1', replaceTwo);
    for (const id of holding) net.deliver({ to: id });
    for (const id of holding) net.deliver({ from: id });
    expect(net.status('S1').commitIndex >= 4).toBe(isCommitted);
  });

  test('after the joint configuration is committed, the leader appends the new configuration', () => {
    const net = withLearners();
    const request = net.change('S1', replaceTwo);
    expect(net.answer('S1', request)).toMatchObject({ type: 'appended', index: 4 });
    for (const id of ['S3', 'S4']) net.deliver({ to: id });
    for (const id of ['S3', 'S4']) net.deliver({ from: id });
    expect(net.log('S1')).toEqual([1, 2, 2, 2, 2]);
    expect(net.status('S1').configuration).toMatchObject({ index: 5, outgoing: null });
  });

  test('a majority of the new configuration alone commits the final configuration', () => {
    const net = withLearners();
    net.change('S1', replaceTwo);
    for (const id of ['S3', 'S4']) net.deliver({ to: id });
    for (const id of ['S3', 'S4']) net.deliver({ from: id });
    net.isolate('S2', 'S5');
    net.settle();
    expect(net.status('S3')).toMatchObject({ configurationCommitted: true });
    expect(roles(net, 'S3')).toEqual({ S3: 'voter', S4: 'voter', S5: 'voter' });
  });

  test('a voter of either configuration can be elected with majorities of both', () => {
    for (const id of ['S2', 'S4']) {
      const net = withLearners();
      net.change('S1', replaceTwo);
      for (const to of ['S2', 'S3', 'S4', 'S5']) net.deliver({ to });
      net.take();
      net.crash('S1');
      net.now += 2000;
      net.expire(id);
      net.settle();
      expect(net.events(id, 'election-won')).toHaveLength(1);
    }
  });

  test.each([
    ['new', ['S4', 'S5'], 'S3'],
    ['old', ['S1', 'S2'], 'S4'],
  ] as const)(
    'a candidate without a majority of the %s configuration is not elected',
    (_, isolated, candidate) => {
      const net = withLearners();
      net.change('S1', replaceTwo);
      for (const to of ['S2', 'S3', 'S4', 'S5']) net.deliver({ to });
      net.take();
      net.crash('S1');
      net.isolate(...isolated);
      net.now += 2000;
      net.expire(candidate);
      net.settle();
      net.elapse(5000);
      expect(leaderOf(net)).not.toBe(candidate);
      expect(net.status(candidate).role).not.toBe('leader');
    },
  );

  test('a leader that loses contact with a majority of one of the configurations steps down', () => {
    const net = withLearners();
    net.change('S1', replaceTwo);
    for (const to of ['S2', 'S3', 'S4', 'S5']) net.deliver({ to });
    net.take();
    net.isolate('S4', 'S5');
    net.elapse(1500);
    expect(net.events('S1', 'stepped-down')).toMatchObject([{ reason: 'lost-quorum' }]);
  });

  test('a linearizable read needs a majority of both configurations', () => {
    const net = withLearners();
    net.change('S1', replaceTwo);
    net.take();
    const read = net.read('S1');
    for (const id of ['S2', 'S3']) net.deliver({ to: id });
    for (const id of ['S2', 'S3']) net.deliver({ from: id });
    expect(net.answer('S1', read)).toBeUndefined();
    net.deliver({ to: 'S4' });
    net.deliver({ from: 'S4' });
    expect(net.answer('S1', read)).toMatchObject({ type: 'readable' });
  });

  test('a request with several changes applies all of them or none', () => {
    const net = withLearners();
    const none = net.change('S1', [promote('S4'), remove('S9'), promote('S5')]);
    expect(net.answer('S1', none)).toMatchObject({ refusal: 'unknown-member' });
    expect(net.log('S1')).toEqual([1, 2]);
    const moved = { type: 'add', member: { ...member('S2'), address: 'elsewhere:9000' } } as const;
    net.change('S1', [promote('S4'), promote('S5'), { type: 'demote', id: 'S3' }, moved]);
    net.elapse(200);
    expect(roles(net, 'S2')).toEqual({
      S1: 'voter',
      S2: 'voter',
      S3: 'learner',
      S4: 'voter',
      S5: 'voter',
    });
    expect(net.status('S4').configuration.members[1]).toMatchObject({ address: 'elsewhere:9000' });
  });

  test('a change of at most one voter uses no joint configuration', () => {
    const net = withLearners();
    for (const change of [[promote('S4')], [remove('S5'), joining('S6')], [remove('S2')]]) {
      net.change('S1', change);
      expect(outgoingIds(net, 'S1')).toBeNull();
      net.elapse(200);
    }
  });

  test('the leader refuses other membership changes until the final configuration is committed', () => {
    const net = withLearners();
    net.change('S1', [promote('S4'), promote('S5')]);
    const early = net.change('S1', remove('S2'));
    expect(net.answer('S1', early)).toMatchObject({ refusal: 'change-in-progress' });
    net.deliver({ to: 'S2' });
    net.deliver({ to: 'S4' });
    net.deliver();
    expect(net.status('S1').configuration).toMatchObject({ index: 5, outgoing: null });
    const late = net.change('S1', remove('S2'));
    expect(net.answer('S1', late)).toMatchObject({ refusal: 'change-in-progress' });
    net.settle();
    expect(net.answer('S1', net.change('S1', remove('S2')))).toMatchObject({ type: 'appended' });
  });

  test('a demoted voter counts in the old configuration while the joint one is in use', () => {
    const net = withLearners();
    net.change('S1', [{ type: 'demote', id: 'S3' }, promote('S4')]);
    for (const id of ['S3', 'S4']) net.deliver({ to: id });
    for (const id of ['S3', 'S4']) net.deliver({ from: id });
    expect(net.status('S1').commitIndex).toBe(4);
  });

  test('a server that lost its data does not count in an old configuration with its old incarnation', () => {
    const net = new Network({ members: ['S1', 'S2', 'S3', member('S4', 'learner')] });
    net.elect('S1');
    net.wipe('S3');
    net.change('S1', [joining('S3', { incarnation: 'S3#2' }), promote('S4')]);
    net.isolate('S2');
    net.elapse(400);
    // S1 and S4 are two of the three new voters, but S1 is only one of the three old ones.
    expect(net.status('S1').commitIndex).toBe(3);
    net.heal();
    net.elapse(1000);
    expect(net.status(leaderOf(net)!)).toMatchObject({ configurationCommitted: true });
  });
});

describe('thesis §4.3 a leader that is not part of the new configuration', () => {
  test('a leader outside the new configuration leads until that is committed, then a new voter leads', () => {
    const net = withLearners();
    net.change('S1', replaceTwo);
    net.settle();
    expect(net.events('S1', 'stepped-down')).toMatchObject([{ reason: 'removed' }]);
    const leader = leaderOf(net)!;
    expect(['S3', 'S4', 'S5']).toContain(leader);
    expect(net.status(leader)).toMatchObject({ term: 3, configurationCommitted: true });
    net.elapse(5000);
    expect(leaderOf(net)).toBe(leader);
    expect(net.status('S1')).toMatchObject({ removed: true, electionInMs: null });
    expect(net.status('S2')).toMatchObject({ removed: true, electionInMs: null });
  });

  test('a leader outside the new configuration does not count itself there', () => {
    const net = withLearners();
    net.change('S1', replaceTwo);
    for (const id of ['S2', 'S4']) net.deliver({ to: id });
    for (const id of ['S2', 'S4']) net.deliver({ from: id });
    expect(net.status('S1').commitIndex).toBe(3);
  });

  test('the leader refuses a transfer to a server that is no voter of the new configuration', () => {
    const net = withLearners();
    net.change('S1', replaceTwo);
    net.take();
    const request = net.transfer('S1', 'S2');
    expect(net.answer('S1', request)).toMatchObject({ refusal: 'transfer-target-unfit' });
  });
});

describe('thesis §4.3 a leader that crashes during a joint change', () => {
  /** In each turn, one server receives the messages in flight to it. The change takes fewer turns. */
  const turns = 25;

  test.each(Array.from({ length: turns }, (_, turn) => [turn]))(
    'if the leader crashes after %i turns, the next leader completes or undoes the change',
    (turn) => {
      const net = withLearners();
      net.change('S1', replaceTwo);
      for (let done = 0; done < turn; done++) net.deliver({ to: `S${(done % 5) + 1}` });
      const victim = leaderOf(net) ?? 'S1';
      net.crash(victim);
      net.take();
      net.elapse(6000);
      const leader = leaderOf(net);
      expect(leader).toBeDefined();
      const { configuration, configurationCommitted } = net.status(leader!);
      expect(configurationCommitted).toBe(true);
      expect(configuration.outgoing).toBeNull();
      const voting = Object.entries(roles(net, leader!)).filter(([, role]) => role === 'voter');
      const ids = voting.map(([id]) => id).sort();
      expect([
        ['S1', 'S2', 'S3'],
        ['S3', 'S4', 'S5'],
      ]).toContainEqual(ids);
      net.propose(leader!, 'x');
      net.elapse(200);
      expect(net.applied(leader!)).toEqual(['x']);
    },
  );

  test('a new leader completes a change whose joint configuration is committed', () => {
    const net = withLearners();
    net.change('S1', replaceTwo);
    for (const id of ['S2', 'S3', 'S4', 'S5']) net.deliver({ to: id });
    for (const id of ['S2', 'S3', 'S4', 'S5']) net.deliver({ from: id });
    expect(net.status('S1').configuration.outgoing).toBeNull();
    // The leader has appended the final configuration but not sent it.
    net.crash('S1');
    net.take();
    net.elapse(6000);
    const leader = leaderOf(net)!;
    expect(roles(net, leader)).toEqual({ S3: 'voter', S4: 'voter', S5: 'voter' });
  });

  test('servers use and complete a joint configuration that is in their log after a restart', () => {
    const net = withLearners();
    net.change('S1', replaceTwo);
    for (const id of ['S2', 'S3', 'S4', 'S5']) net.deliver({ to: id });
    net.take();
    for (const id of net.ids) {
      net.crash(id);
      net.restart(id);
    }
    expect(outgoingIds(net, 'S4')).toEqual(['S1', 'S2', 'S3', 'S4', 'S5']);
    net.elapse(5000);
    const leader = leaderOf(net)!;
    expect(roles(net, leader)).toEqual({ S3: 'voter', S4: 'voter', S5: 'voter' });
  });
});

test('during both a joint change and a transfer, another change is rejected as `change-in-progress`', () => {
  const net = withLearners();
  net.change('S1', replaceTwo);
  net.transfer('S1', 'S3');
  expect(net.answer('S1', net.change('S1', remove('S5')))).toMatchObject({
    refusal: 'change-in-progress',
  });
});
