import { describe, expect, test } from 'vitest';
import type { MembershipChange } from '../../src/core/configuration.js';
import type { NodeId } from '../../src/core/entry.js';
import { heartbeat, voteRequest, voteResponse } from '../cluster/messages.js';
import { joining, Network, roles, withLeader } from '../cluster/network.js';
import { member } from '../cluster/server.js';

const remove = (id: NodeId): MembershipChange => ({ type: 'remove', id });

/** S3 was isolated when it was removed, so it does not know about its removal. */
function withUninformedServer(): Network {
  const net = withLeader();
  net.isolate('S3');
  net.change('S1', remove('S3'));
  net.elapse(5000);
  net.heal();
  return net;
}

describe('thesis §4.2.3 the leader informs a removed server', () => {
  test('a removed server receives the entry that removes it and learns that it is committed', () => {
    const net = withLeader();
    net.change('S1', remove('S3'));
    net.settle();
    net.elapse(100);
    expect(net.status('S3')).toMatchObject({ removed: true, commitIndex: 4 });
    expect(net.events('S3', 'removed')).toEqual([{ type: 'removed', index: 4 }]);
  });

  test('the leader replicates to a removed server until the server knows about its removal', () => {
    const net = withLeader();
    net.change('S1', remove('S3'));
    net.isolate('S3');
    net.deliver();
    net.deliver();
    const peers = () => net.status('S1').peers.map(({ id }) => id);
    expect(net.status('S1').configurationCommitted).toBe(true);
    expect(peers()).toEqual(['S2', 'S3']);
    net.heal();
    net.elapse(200);
    expect(peers()).toEqual(['S2']);
    expect(net.status('S3').removed).toBe(true);
  });

  test('an acknowledgement sent before the removal was committed does not end the replication', () => {
    const net = withLeader();
    net.change('S1', remove('S3'));
    net.deliver({ to: 'S3' });
    const early = net.take({ from: 'S3' });
    net.deliver({ to: 'S2' });
    net.deliver({ from: 'S2' });
    for (const envelope of early) net.hand(envelope);
    expect(net.status('S1').peers.map(({ id }) => id)).toContain('S3');
  });

  test('the leader stops replicating to an unreachable removed server after an election timeout', () => {
    const net = withLeader();
    net.crash('S3');
    net.change('S1', remove('S3'));
    net.elapse(900);
    expect(net.status('S1').peers.map(({ id }) => id)).toEqual(['S2', 'S3']);
    net.elapse(200);
    expect(net.status('S1').peers.map(({ id }) => id)).toEqual(['S2']);
    expect(net.events('S1', 'replication-stopped')).toMatchObject([{ peer: 'S3' }]);
  });

  test('a removed server that still receives entries does not count for commits', () => {
    const net = withLeader({ members: ['S1', 'S2', 'S3', 'S4'] });
    net.change('S1', remove('S4'));
    net.settle();
    net.isolate('S2', 'S3');
    net.propose('S1', 'x');
    net.settle();
    expect(net.status('S1').commitIndex).toBe(4);
  });

  test('the higher term of a removed server does not depose the leader', () => {
    const net = new Network({ elections: { S3: { preVote: false } } });
    net.elect('S1');
    net.isolate('S3');
    net.elapse(3000);
    net.change('S1', remove('S3'));
    net.settle();
    net.heal();
    net.elapse(5000);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
    expect(net.status('S3').removed).toBe(true);
  });

  test('a removed server refuses all requests with the reason `removed`', () => {
    const net = withLeader();
    net.change('S1', remove('S3'));
    net.elapse(200);
    expect(net.answer('S3', net.propose('S3', 'x'))).toMatchObject({ refusal: 'removed' });
    expect(net.answer('S3', net.read('S3'))).toMatchObject({ refusal: 'removed' });
    const change = net.change('S3', remove('S2'));
    expect(net.answer('S3', change)).toMatchObject({ refusal: 'removed' });
  });

  test('a leader that removes itself reports that it is removed', () => {
    const net = withLeader();
    net.change('S1', remove('S1'));
    net.settle();
    expect(net.status('S1')).toMatchObject({ removed: true, role: 'follower' });
  });
});

describe('thesis §4.2.3 voters inform a removed server that requests votes', () => {
  test('a server that learns of its removal from a refused vote starts no further election', () => {
    const net = withUninformedServer();
    net.expire('S3');
    net.deliver({ to: 'S2' });
    expect(net.sent({ from: 'S2', to: 'S3' })).toMatchObject([
      { refusal: 'not-a-member', configurationIndex: 4 },
    ]);
    net.settle();
    expect(net.status('S3')).toMatchObject({ removed: true, role: 'follower', electionInMs: null });
    expect(net.events('S3', 'removed')).toEqual([{ type: 'removed', index: 4 }]);
    const before = net.events('S3', 'election-started').length;
    net.elapse(20_000);
    expect(net.events('S3', 'election-started')).toHaveLength(before);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
  });

  test('the answer of one voter is enough to inform a removed server', () => {
    const net = withUninformedServer();
    net.crash('S1');
    net.expire('S3');
    net.settle();
    expect(net.status('S3').removed).toBe(true);
  });

  test('a removed server that restarts starts at most one election and does not depose the leader', () => {
    const net = withUninformedServer();
    net.elapse(3000);
    net.crash('S3');
    net.restart('S3');
    net.elapse(20_000);
    expect(net.events('S3', 'election-started').length).toBeLessThanOrEqual(1);
    expect(net.status('S3').removed).toBe(true);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
  });

  test('a removed server without pre-vote does not depose the leader', () => {
    const net = new Network({ elections: { S3: { preVote: false } } });
    net.elect('S1');
    net.isolate('S3');
    net.change('S1', remove('S3'));
    net.elapse(5000);
    net.heal();
    net.elapse(5000);
    expect(net.status('S3').removed).toBe(true);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
  });

  test('a removed server that is added again is a full member', () => {
    const net = withUninformedServer();
    net.elapse(3000);
    net.change('S1', joining('S3'));
    net.elapse(1000);
    expect(roles(net, 'S3')).toEqual({ S1: 'voter', S2: 'voter', S3: 'voter' });
    expect(net.status('S3').removed).toBe(false);
    net.crash('S1');
    net.elapse(3000);
    const leader = ['S2', 'S3'].find((id) => net.status(id).role === 'leader')!;
    net.propose(leader, 'x');
    net.settle();
    expect(net.applied(leader)).toEqual(['x']);
  });

  test.each(['remove', 'demote'] as const)(
    'after the %s of an isolated voter, the leader stays each time the server is reachable again',
    (type) => {
      const net = withLeader();
      net.isolate('S3');
      net.change('S1', { type, id: 'S3' });
      for (let round = 0; round < 3; round++) {
        net.elapse(5000);
        net.heal();
        net.elapse(5000);
        net.isolate('S3');
      }
      expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
    },
  );
});

describe('thesis §4.2.3 a server that may be a member is not treated as removed', () => {
  test('voters do not report a removal that is not committed', () => {
    const net = withLeader();
    net.change('S1', remove('S3'));
    net.take();
    net.receive('S1', 'S3', voteRequest({ term: 3, lastIndex: 2, lastTerm: 2 }));
    expect(net.sent({ to: 'S3' })).toMatchObject([{ refusal: 'leader-alive' }]);
  });

  test('a voter with an older log than the candidate does not report the candidate as removed', () => {
    const net = withLeader({ members: ['S1', 'S2', 'S3', 'S4'] });
    net.change('S1', remove('S4'));
    net.elapse(200);
    net.isolate('S2');
    net.change('S1', joining('S4'));
    net.elapse(1000);
    expect(roles(net, 'S4')).toMatchObject({ S4: 'voter' });
    // S4 needs the vote of S2, which knows about the removal of S4 but not that S4 was added again.
    net.crash('S1');
    net.crash('S3');
    net.heal();
    net.restart('S3');
    net.isolate('S3');
    net.receive(
      'S2',
      'S4',
      voteRequest({ term: 9, lastIndex: net.status('S4').lastIndex, lastTerm: 2, transfer: true }),
    );
    expect(net.sent({ from: 'S2', to: 'S4' })).toMatchObject([{ refusal: null, term: 9 }]);
  });

  test('a server ignores a report of its removal if a later configuration includes it', () => {
    const net = withLeader();
    net.change('S1', { type: 'add', member: { ...member('S3'), address: 'elsewhere:9000' } });
    net.settle();
    net.crash('S1');
    net.now += 2000;
    net.expire('S3');
    net.take();
    const refused = { refusal: 'not-a-member', preVote: true } as const;
    net.receive('S3', 'S2', voteResponse({ term: 2, ...refused, configurationIndex: 2 }));
    expect(net.status('S3').removed).toBe(false);
    net.receive('S3', 'S9', voteResponse({ term: 2, ...refused, configurationIndex: 9 }));
    expect(net.status('S3').removed).toBe(false);
    expect(net.events('S3', 'removed')).toEqual([]);
  });

  test('a joining server whose log does not include it yet does not consider itself removed', () => {
    const net = new Network({ members: ['S1'], limits: { maxAppendBytes: 1 } });
    net.expire('S1');
    for (let i = 0; i < 5; i++) net.propose('S1', `${i}`);
    net.addBlank('S2');
    net.change('S1', joining('S2'));
    net.elapse(1000);
    expect(net.events('S2', 'removed')).toEqual([]);
  });
});

describe('a removal leaves nothing waiting', () => {
  test('the leader appends nothing for a server after the entry that removes it', () => {
    const net = withLeader();
    net.change('S1', remove('S3'));
    const requests = [net.propose('S3', 'x'), net.change('S3', remove('S2'))];
    net.settle();
    for (const request of requests) {
      expect(net.answer('S3', request)).toMatchObject({ refusal: 'change-in-progress' });
    }
    expect(net.status('S1').lastIndex).toBe(4);
  });

  test.each(['remove', 'demote'] as const)(
    'a leader that is asked to %s itself leaves its successor the whole log',
    (type) => {
      const net = new Network({ limits: { maxInflight: 1, maxAppendEntries: 1 } });
      net.elect('S1');
      net.change('S1', { type, id: 'S1' });
      const late = net.propose('S1', 'x', 'y', 'z');
      net.settle();
      expect(net.status('S2').role).toBe('leader');
      expect(net.answer('S1', late)).toMatchObject({ refusal: 'transfer-in-progress' });
    },
  );

  test('a server learns of its removal if the next change arrives together with it', () => {
    const net = withLeader({ members: ['S1', 'S2', 'S3', 'S4'] });
    net.isolate('S4');
    for (const id of ['S4', 'S3']) {
      net.change('S1', remove(id));
      net.settle();
    }
    net.heal();
    net.elapse(200);
    expect(net.status('S4').removed).toBe(true);
  });

  test('a learner that the leader has not informed learns of its removal from the voters', () => {
    const net = withLeader();
    net.change('S1', { type: 'demote', id: 'S3' });
    net.settle();
    net.isolate('S3');
    net.change('S1', remove('S3'));
    net.elapse(5000);
    net.heal();
    net.elapse(1100);
    expect(net.status('S3')).toMatchObject({ removed: true, term: 2 });
    expect(net.events('S3', 'election-started')).toEqual([]);
  });
});

describe('a `not-a-member` response', () => {
  const notAMember = voteResponse({ term: 1, refusal: 'not-a-member', configurationIndex: 1 });

  test('is ignored by a server that has become the leader since its request', () => {
    const net = withLeader();
    net.receive('S1', 'S2', notAMember);
    expect(net.status('S1')).toMatchObject({ role: 'leader', removed: false });
  });

  test('counts only if a voter has sent it', () => {
    const net = new Network({ members: ['S1', 'S2', member('S3', 'learner')] });
    net.receive('S1', 'S3', notAMember);
    expect(net.server('S1').core.isRemoved).toBe(false);
    net.receive('S1', 'S2', notAMember);
    expect(net.server('S1').core.isRemoved).toBe(true);
  });
});

describe('a learner without a leader', () => {
  const members = ['S1', member('S2', 'learner'), member('S3', 'learner')];

  test('asks only the voters about its removal, with a pre-vote for its current term', () => {
    const net = withLeader({ members });
    net.expire('S2');
    expect(net.take()).toMatchObject([
      { to: 'S1', message: { type: 'vote-request', term: 2, preVote: true, transfer: false } },
    ]);
  });

  test('sends nothing and needs no timer while it has a storage fault', () => {
    const net = withLeader({ members });
    net.stallDisk('S2');
    net.expire('S2');
    expect(net.sent()).toEqual([]);
    expect(net.server('S2').nextDeadline).toBe(Infinity);
  });
});

describe('a server that another cluster claims', () => {
  test('steps down and ignores all messages', () => {
    const net = withLeader();
    net.step('S1', { type: 'retire', isRetired: true });
    net.receive('S1', 'S2', heartbeat({ term: 3 }));
    expect(net.events('S1', 'stepped-down')).toMatchObject([{ reason: 'removed' }]);
    expect(net.status('S1')).toMatchObject({ term: 2, leader: null, removed: true });
    expect(net.sent()).toEqual([]);
  });

  test('campaigns within a heartbeat interval after the claim has ended', () => {
    const net = withLeader();
    net.step('S1', { type: 'retire', isRetired: true });
    net.now += 10;
    net.step('S1', { type: 'retire', isRetired: false });
    expect(net.status('S1')).toMatchObject({ removed: false, electionInMs: 50 });
  });
});

test('a voter does not report a candidate as removed whose log has the same length and a later term', () => {
  const net = withLeader();
  net.receive('S2', 'S9', voteRequest({ term: 4, lastIndex: 2, lastTerm: 3 }));
  expect(net.events('S2', 'vote-cast').at(-1)).toMatchObject({ refusal: 'leader-alive' });
});

test.each([
  ['`not-a-member` from an unknown server', 'S9', 'not-a-member', 1],
  ['`not-a-member` for an older configuration', 'S2', 'not-a-member', 0],
  ['another rejection that names a configuration', 'S2', 'log-behind', 1],
] as const)('a campaign continues after %s', (_, from, refusal, configurationIndex) => {
  const net = new Network();
  net.expire('S1');
  net.receive('S1', from, voteResponse({ term: 1, preVote: true, refusal, configurationIndex }));
  expect(net.status('S1').role).toBe('pre-candidate');
});

test('a new leader replicates to a server whose removal is not committed yet', () => {
  const net = withLeader({ elections: { S2: { preVote: false } } });
  net.change('S1', remove('S3'));
  net.deliver({ to: 'S2' });
  net.expire('S2');
  net.receive('S2', 'S1', voteResponse({ term: 3 }));
  expect(net.sent({ from: 'S2', to: 'S3' })).toMatchObject([{ type: 'append-request' }]);
});

test('of two removed servers, the leader keeps contacting the unreachable one for an election timeout', () => {
  const net = withLeader({ members: ['S1', member('S2', 'learner'), member('S3', 'learner')] });
  net.isolate('S3');
  net.change('S1', [remove('S2'), remove('S3')]);
  net.elapse(999);
  expect(net.status('S1').peers).toMatchObject([{ id: 'S3' }]);
  net.elapse(1);
  expect(net.status('S1').peers).toEqual([]);
});
