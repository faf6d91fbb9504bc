import { describe, expect, test } from 'vitest';
import { appendResponse, voteRequest, voteResponse } from '../cluster/messages.js';
import { joining, Network, roles, withLeader } from '../cluster/network.js';
import { member } from '../cluster/server.js';

describe('thesis §4.1 single-server changes', () => {
  test('a server uses the latest configuration in its log, committed or not', () => {
    const net = withLeader();
    net.change('S1', { type: 'remove', id: 'S3' });
    expect(roles(net, 'S1')).toEqual({ S1: 'voter', S2: 'voter' });
    expect(net.status('S1').configurationCommitted).toBe(false);
  });

  test('a membership change is answered with the index and term of its log entry', () => {
    const net = withLeader();
    const request = net.change('S1', { type: 'remove', id: 'S3' });
    expect(net.answer('S1', request)).toMatchObject({ type: 'appended', index: 4, term: 2 });
    net.settle();
    expect(net.status('S1')).toMatchObject({ commitIndex: 4, configurationCommitted: true });
  });

  test('a majority of the new configuration commits the change', () => {
    const net = withLeader({ members: ['S1', 'S2', 'S3', 'S4'] });
    net.isolate('S4');
    net.change('S1', { type: 'remove', id: 'S4' });
    net.deliver({ to: 'S2' });
    net.deliver({ from: 'S2' });
    expect(net.status('S1').configurationCommitted).toBe(true);
  });

  test('the leader refuses a second membership change until the first is committed', () => {
    const net = withLeader({ members: ['S1', 'S2', 'S3', 'S4', 'S5'] });
    net.change('S1', { type: 'remove', id: 'S5' });
    const second = net.change('S1', { type: 'remove', id: 'S4' });
    expect(net.answer('S1', second)).toMatchObject({ refusal: 'change-in-progress' });
    net.settle();
    const again = net.change('S1', { type: 'remove', id: 'S4' });
    expect(net.answer('S1', again)).toMatchObject({ type: 'appended' });
  });

  test('a new leader refuses membership changes until an entry of its term is committed', () => {
    // Without this rule, majorities need not overlap (Ongaro, raft-dev 2015).
    const net = new Network();
    net.expire('S1');
    while (net.status('S1').role !== 'leader') net.deliver();
    const early = net.change('S1', { type: 'remove', id: 'S3' });
    expect(net.answer('S1', early)).toMatchObject({ refusal: 'leader-not-ready' });
    net.settle();
    const ready = net.change('S1', { type: 'remove', id: 'S3' });
    expect(net.answer('S1', ready)).toMatchObject({ type: 'appended' });
  });

  test('truncating an uncommitted configuration restores the previous one', () => {
    const net = withLeader();
    net.change('S1', { type: 'remove', id: 'S3' });
    net.take();
    net.isolate('S1');
    expect(roles(net, 'S1')).not.toHaveProperty('S3');
    net.elapse(3000);
    net.heal();
    net.elapse(1000);
    expect(roles(net, 'S1')).toEqual({ S1: 'voter', S2: 'voter', S3: 'voter' });
    expect(net.log('S1')).toEqual(net.log('S2'));
  });

  test('a change without effect is answered with the index of the committed configuration, and no term to compare', () => {
    const net = withLeader();
    const request = net.change('S1', { type: 'promote', id: 'S2' });
    expect(net.answer('S1', request)).toMatchObject({ type: 'appended', index: 1, term: 0 });
    expect(net.log('S1')).toEqual([1, 2]);
  });

  test('the leader refuses to change an unknown member and to remove or demote the last voter', () => {
    const net = withLeader({ members: ['S1'] });
    const unknown = net.change('S1', { type: 'remove', id: 'S9' });
    expect(net.answer('S1', unknown)).toMatchObject({ refusal: 'unknown-member' });
    for (const type of ['remove', 'demote'] as const) {
      const last = net.change('S1', { type, id: 'S1' });
      expect(net.answer('S1', last)).toMatchObject({ refusal: 'last-voter' });
    }
  });

  test('a follower forwards a membership change to the leader', () => {
    const net = withLeader();
    net.change('S2', { type: 'remove', id: 'S3' });
    net.settle();
    const request = net.change('S2', { type: 'remove', id: 'S3' });
    net.settle();
    expect(net.answer('S2', request)).toMatchObject({ type: 'appended', index: 4, term: 2 });
    expect(roles(net, 'S2')).toEqual({ S1: 'voter', S2: 'voter' });
  });

  test('if the leader crashes during a membership change, the next leader completes or undoes it', () => {
    for (const reached of [[], ['S2'], ['S2', 'S3']]) {
      const net = withLeader({ members: ['S1', 'S2', 'S3', 'S4'] });
      net.change('S1', { type: 'remove', id: 'S4' });
      for (const id of reached) net.deliver({ to: id, type: 'append-request' });
      net.crash('S1');
      net.take();
      net.elapse(3000);
      const leader = ['S2', 'S3', 'S4'].find((id) => net.status(id).role === 'leader')!;
      expect(net.status(leader).configurationCommitted, `reached ${reached.join()}`).toBe(true);
      expect(Object.keys(roles(net, leader))).toHaveLength(reached.length > 0 ? 3 : 4);
    }
  });
});

describe('thesis §4.2.1 catching up new servers', () => {
  test('a new server joins as a learner, and the leader promotes it once it has caught up', () => {
    const net = withLeader();
    for (let i = 0; i < 10; i++) net.propose('S1', `${i}`);
    net.settle();
    net.addBlank('S4');
    net.change('S1', joining('S4'));
    expect(roles(net, 'S1')).toMatchObject({ S4: 'learner' });
    net.settle();
    expect(roles(net, 'S1')).toMatchObject({ S4: 'learner' });
    net.elapse(300);
    expect(roles(net, 'S1')).toEqual({ S1: 'voter', S2: 'voter', S3: 'voter', S4: 'voter' });
    expect(net.applied('S4')).toEqual(net.applied('S1'));
  });

  test('a server added with `promote: false` receives the log and stays a learner', () => {
    const net = withLeader();
    net.addBlank('S4');
    net.change('S1', joining('S4', { promote: false }));
    net.propose('S1', 'x');
    net.elapse(1000);
    expect(roles(net, 'S1')).toMatchObject({ S4: 'learner' });
    expect(net.applied('S4')).toEqual(['x']);
  });

  test('an unreachable new server is not promoted and does not block commits', () => {
    const net = withLeader({ members: ['S1'] });
    net.addBlank('S4');
    net.isolate('S4');
    net.change('S1', joining('S4'));
    net.elapse(3000);
    expect(roles(net, 'S1')).toMatchObject({ S4: 'learner' });
    net.propose('S1', 'x');
    expect(net.applied('S1')).toEqual(['x']);
    expect(net.status('S1').role).toBe('leader');
  });

  test('learners do not count for commitment', () => {
    const net = new Network({
      members: ['S1', 'S2', 'S3', member('S4', 'learner'), member('S5', 'learner')],
    });
    net.elect('S1');
    net.isolate('S2', 'S3');
    net.propose('S1', 'x');
    net.settle();
    expect(net.log('S4')).toEqual([1, 2, 2]);
    expect(net.status('S1').commitIndex).toBe(2);
  });

  test('a cluster that has grown from one server to five tolerates two failures', () => {
    const net = new Network({ members: ['S1'] });
    net.expire('S1');
    for (const id of ['S2', 'S3', 'S4', 'S5']) {
      net.addBlank(id);
      net.change('S1', joining(id));
      net.elapse(500);
      expect(roles(net, 'S1')).toMatchObject({ [id]: 'voter' });
    }
    net.crash('S4');
    net.crash('S1');
    net.elapse(3000);
    const leader = ['S2', 'S3', 'S5'].find((id) => net.status(id).role === 'leader')!;
    net.propose(leader, 'x');
    net.settle();
    expect(net.applied(leader)).toEqual(['x']);
  });

  test('adding a member again with another address changes its address only', () => {
    const net = withLeader();
    const moving = { ...member('S3'), address: 'elsewhere:9000' };
    net.change('S1', { type: 'add', member: moving });
    net.settle();
    const moved = net.status('S2').configuration.members.find(({ id }) => id === 'S3');
    expect(moved).toMatchObject({ role: 'voter', address: 'elsewhere:9000' });
  });
});

describe('thesis §4.2.1 a learner that never has the latest commit', () => {
  /** The learner S4 has had all entries at a heartbeat `lagMs` ago, which the leader learns only now. */
  function withLag(lagMs: number, meanwhile: (net: Network) => void = () => undefined): Network {
    const net = withLeader({ members: ['S1', 'S2', 'S3', member('S4', 'learner')] });
    net.slowDisk('S4');
    net.change('S1', joining('S4'));
    net.elapse(100);
    net.propose('S1', 'x');
    meanwhile(net);
    net.elapse(lagMs - 100);
    net.persist('S4', 1);
    return net;
  }

  test.each([
    [400, 'voter'],
    [500, 'learner'],
  ])('with a lag of %i ms is a %s', (lagMs, role) => {
    const net = withLag(lagMs);
    net.elapse(1000);
    expect(roles(net, 'S1')).toMatchObject({ S4: role });
  });

  test('is not promoted while it reports a storage fault', () => {
    const net = withLag(200);
    const acknowledgements = net.take();
    net.failWrite('S4');
    net.elapse(100);
    for (const late of acknowledgements) net.hand(late);
    net.elapse(1000);
    expect(roles(net, 'S1')).toMatchObject({ S4: 'learner' });
  });

  test('is not promoted without the current configuration', () => {
    const net = withLag(200, (early) => early.change('S1', joining('S5')));
    net.elapse(1000);
    expect(roles(net, 'S1')).toMatchObject({ S4: 'learner' });
  });

  test('is not promoted without an entry of the current term', () => {
    const net = new Network({
      members: ['S1', 'S2', 'S3', { ...member('S4', 'learner'), promote: true }],
    });
    net.isolate('S4');
    net.expire('S1');
    while (net.status('S1').role !== 'leader') net.deliver();
    net.expire('S1');
    net.elapse(100);
    net.receive('S1', 'S4', appendResponse({ term: 2, session: 3, match: 1 }));
    net.elapse(1000);
    expect(net.status('S1').peers.at(-1)).toMatchObject({ state: 'replicate', match: 1 });
    expect(roles(net, 'S1')).toMatchObject({ S4: 'learner' });
  });
});

describe('thesis §4.2.2 removing the current leader', () => {
  test('a removed leader leads, without counting itself, until its removal is committed', () => {
    const net = withLeader();
    net.change('S1', { type: 'remove', id: 'S1' });
    expect(net.status('S1').role).toBe('leader');
    net.deliver({ to: 'S2' });
    net.deliver({ from: 'S2' });
    // S1 and S2 have the entry, but S1 is not a voter of the new configuration.
    expect(net.status('S1')).toMatchObject({ role: 'leader', commitIndex: 3 });
    net.deliver({ to: 'S3' });
    net.deliver({ from: 'S3' });
    expect(net.status('S1')).toMatchObject({ role: 'follower', commitIndex: 4 });
    expect(net.events('S1', 'stepped-down')).toMatchObject([{ reason: 'removed' }]);
  });

  test('after a leader removes itself, the others elect a leader at once and commit the removal', () => {
    const net = withLeader();
    net.change('S1', { type: 'remove', id: 'S1' });
    net.settle();
    const leader = ['S2', 'S3'].find((id) => net.status(id).role === 'leader')!;
    expect(net.status(leader)).toMatchObject({ term: 3, configurationCommitted: true });
  });

  test('a removed leader starts no further election', () => {
    const net = withLeader();
    net.change('S1', { type: 'remove', id: 'S1' });
    net.settle();
    net.elapse(5000);
    expect(net.status('S1').electionInMs).toBeNull();
    expect(net.events('S1', 'election-started')).toHaveLength(2);
  });

  test('a demoted leader steps down and remains as a learner', () => {
    const net = withLeader();
    net.change('S1', { type: 'demote', id: 'S1' });
    net.settle();
    net.elapse(100);
    expect(net.status('S1').role).toBe('follower');
    expect(roles(net, 'S1')).toMatchObject({ S1: 'learner' });
    const leader = ['S2', 'S3'].find((id) => net.status(id).role === 'leader')!;
    net.propose(leader, 'x');
    net.settle();
    expect(net.applied('S1')).toEqual(['x']);
  });

  test('a server may campaign until its removal is committed, as only it may have that entry', () => {
    const net = withLeader({ members: ['S1', 'S2'] });
    net.change('S1', { type: 'remove', id: 'S1' });
    net.crash('S1');
    net.restart('S1');
    // Only S1 has the entry with its removal. S2 alone can neither win nor learn of that entry.
    net.take();
    net.elapse(5000);
    expect(['S1', 'S2'].some((id) => net.status(id).role === 'leader')).toBe(true);
  });
});

describe('thesis §4.2.3 disruptive servers', () => {
  test('a server that hears from its leader ignores candidates and their higher terms', () => {
    const net = withLeader();
    net.receive('S2', 'S3', voteRequest({ term: 9, lastIndex: 9, lastTerm: 8 }));
    expect(net.status('S2')).toMatchObject({ term: 2, leader: 'S1' });
    expect(net.sent({ from: 'S2' })).toMatchObject([{ refusal: 'leader-alive' }]);
  });

  test('a leader ignores candidates and their higher terms', () => {
    const net = withLeader();
    net.receive('S1', 'S3', voteRequest({ term: 9, lastIndex: 9, lastTerm: 8 }));
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
  });

  test.each(['remove', 'demote'] as const)(
    'after the %s of an isolated voter, its return does not depose the leader',
    (type) => {
      const net = withLeader();
      net.isolate('S3');
      net.change('S1', { type, id: 'S3' });
      net.elapse(5000);
      net.heal();
      net.elapse(5000);
      expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
    },
  );
});

test('a request with several changes is rejected if one of them reuses an address', () => {
  const net = withLeader();
  const duplicate = { ...member('S5'), address: member('S2').address };
  const request = net.change('S1', [joining('S4'), { type: 'add', member: duplicate }]);
  expect(net.answer('S1', request)).toMatchObject({ refusal: 'address-in-use' });
});

test('the retry of an uncommitted change waits for the same entry', () => {
  const net = withLeader();
  net.change('S1', joining('S4'));
  expect(net.answer('S1', net.change('S1', joining('S4')))).toMatchObject({ index: 3, term: 2 });
});

test('a new leader does not confirm an uncommitted configuration of an earlier term', () => {
  const net = new Network({ elections: { S1: { preVote: false } } });
  net.expire('S1');
  net.receive('S1', 'S2', voteResponse({ term: 2 }));
  expect(net.answer('S1', net.change('S1', joining('S2')))).toMatchObject({
    refusal: 'leader-not-ready',
  });
});

test('a leader ignores the connection of a server that is not a member', () => {
  const net = withLeader();
  net.step('S1', { type: 'connection-changed', peer: 'S9', connected: true });
  expect(net.sent()).toEqual([]);
});

test('a learner that has never responded starts no promotion, even after a heartbeat with commit index 0', () => {
  const net = new Network({
    members: ['S1', 'S2', { ...member('S3', 'learner'), promote: true }],
    elections: { S1: { preVote: false } },
  });
  net.isolate('S3');
  net.expire('S1');
  net.receive('S1', 'S2', voteResponse({ term: 2 }));
  net.expire('S1');
  net.settle();
  expect(net.status('S1')).toMatchObject({ commitIndex: 2, lastIndex: 2 });
});
