import { describe, expect, test } from 'vitest';
import { appendResponse, heartbeat, voteRequest } from '../cluster/messages.js';
import { joining, Network, roles, withLeader } from '../cluster/network.js';
import { member } from '../cluster/server.js';

describe('a server that is removed and added again', () => {
  test('a leader ignores answers that a re-added server sent before its removal', () => {
    const net = withLeader();
    net.propose('S1', 'x');
    net.deliver({ to: 'S3' });
    const late = net.take({ from: 'S3' });
    net.settle();
    net.change('S1', { type: 'remove', id: 'S3' });
    net.settle();
    net.isolate('S3');
    net.change('S1', joining('S3'));
    net.settle();
    const before = net.status('S1').peers.find(({ id }) => id === 'S3');
    expect(before).toMatchObject({ match: 0 });
    for (const envelope of late) net.hand(envelope);
    expect(net.status('S1').peers.find(({ id }) => id === 'S3')).toEqual(before);
  });

  test('a server that lost its data and is added again catches up as a learner and becomes a voter', () => {
    const net = withLeader();
    for (let i = 0; i < 10; i++) net.propose('S1', `${i}`);
    net.settle();
    net.wipe('S3');
    net.change('S1', joining('S3', { incarnation: 'S3#2' }));
    expect(roles(net, 'S1')).toMatchObject({ S3: 'learner' });
    net.elapse(500);
    expect(roles(net, 'S1')).toEqual({ S1: 'voter', S2: 'voter', S3: 'voter' });
    expect(net.applied('S3')).toEqual(net.applied('S1'));
  });
});

describe('a server that has lost its data', () => {
  test('acknowledgements of a server that lost its data do not count for a commit', () => {
    const net = withLeader();
    net.isolate('S2');
    net.wipe('S3');
    net.propose('S1', 'x');
    net.elapse(300);
    expect(net.status('S1').commitIndex).toBe(2);
    expect(net.events('S1', 'identity-mismatch')).toMatchObject([
      { peer: 'S3', incarnation: 'S3#2' },
    ]);
    expect(net.status('S3').electionInMs).toBeNull();
  });

  test('the vote of a server that lost its data does not count, as it may have voted before', () => {
    const net = withLeader();
    net.crash('S1');
    net.isolate('S2');
    net.wipe('S3');
    net.heal();
    net.take();
    net.elapse(10_000);
    expect(net.status('S2').role).not.toBe('leader');
  });

  test('a server without a log votes for any candidate, but only once per term', () => {
    const net = new Network();
    net.addBlank('S4');
    const grown = { term: 9, lastIndex: 5, lastTerm: 5 };
    net.receive('S4', 'S1', voteRequest({ ...grown, preVote: true }));
    expect(net.sent({ from: 'S4' })).toMatchObject([{ preVote: true, refusal: null }]);
    expect(net.status('S4')).toMatchObject({ term: 0, votedFor: null });
    net.receive('S4', 'S1', voteRequest(grown));
    net.receive('S4', 'S2', voteRequest(grown));
    expect(net.sent({ from: 'S4' }).slice(1)).toMatchObject([
      { preVote: false, refusal: null },
      { preVote: false, refusal: 'already-voted' },
    ]);
    expect(net.status('S4')).toMatchObject({ term: 9, votedFor: 'S1' });
  });

  test('a new voter without a log helps to elect a leader after a network failure', () => {
    const net = new Network({ members: ['S1', 'S3'] });
    net.elect('S1');
    net.addBlank('S2');
    net.change('S1', [joining('S2'), { type: 'promote', id: 'S2' }]);
    net.crash('S3');
    net.isolate('S1');
    net.elapse(1500);
    expect(net.status('S1').role).not.toBe('leader');
    expect(net.status('S2').lastIndex).toBe(0);
    net.heal();
    net.elapse(5000);
    expect(net.status('S1').role).toBe('leader');
    expect(roles(net, 'S2')).toEqual({ S1: 'voter', S2: 'voter', S3: 'voter' });
  });

  test('replacing all voters by new servers completes after a network failure', () => {
    const net = withLeader();
    const [added, removed] = [
      ['S4', 'S5', 'S6'],
      ['S1', 'S2', 'S3'],
    ];
    for (const id of added) net.addBlank(id);
    net.change('S1', [
      ...added.flatMap((id) => [joining(id), { type: 'promote', id } as const]),
      ...removed.map((id) => ({ type: 'remove', id }) as const),
    ]);
    for (const id of added) net.isolate(id);
    net.elapse(1500);
    net.heal();
    net.elapse(10_000);
    expect(net.ids.filter((id) => net.status(id).role === 'leader')).toHaveLength(1);
    expect(roles(net, 'S4')).toEqual({ S4: 'voter', S5: 'voter', S6: 'voter' });
  });

  test('a founder that lost its data does not elect itself by the first configuration of the log', () => {
    const net = new Network({ members: ['S1'], limits: { maxAppendBytes: 1 } });
    net.expire('S1');
    for (const id of ['S2', 'S3']) {
      net.addBlank(id);
      net.change('S1', joining(id));
      net.elapse(500);
    }
    net.transfer('S1', 'S2');
    net.settle();
    net.wipe('S1');
    net.change('S2', joining('S1', { incarnation: 'S1#2' }));
    // S1 receives only the first entry: the configuration in which its old incarnation was the only voter.
    while (net.status('S1').lastIndex === 0) net.deliver();
    expect(net.status('S1').configuration.members).toMatchObject([
      { id: 'S1', incarnation: 'S1#1' },
    ]);
    net.isolate('S1');
    net.elapse(5000);
    net.restart('S1');
    net.elapse(5000);
    expect(net.status('S1')).toMatchObject({ role: 'follower', electionInMs: null });
  });

  test('a server whose log still has the leader’s previous incarnation can catch up', () => {
    const net = withLeader();
    net.isolate('S3');
    net.addBlank('S4');
    net.change('S1', joining('S4'));
    net.elapse(500);
    net.wipe('S2');
    net.change('S1', joining('S2', { incarnation: 'S2#2' }));
    net.elapse(500);
    expect(roles(net, 'S1')).toMatchObject({ S2: 'voter', S4: 'voter' });
    net.transfer('S1', 'S2');
    net.settle();
    expect(net.status('S2').role).toBe('leader');
    net.heal();
    net.elapse(2000);
    expect(net.log('S3')).toEqual(net.log('S2'));
  });

  test('a leader refuses to add a server that has its own id and another incarnation', () => {
    const net = withLeader();
    const request = net.change('S1', joining('S1', { incarnation: 'S1#2' }));
    expect(net.answer('S1', request)).toMatchObject({ type: 'refused' });
    expect(net.status('S1').role).toBe('leader');
  });

  test('messages of a server that is not a member change nothing', () => {
    const net = withLeader();
    net.receive('S1', 'S9', appendResponse({ term: 2, match: 2 }));
    expect(net.status('S1')).toMatchObject({ role: 'leader', commitIndex: 2 });
    net.receive('S2', 'S9', heartbeat({ term: 2, commit: 99 }));
    expect(net.status('S2').leader).toBe('S1');
    expect(net.events('S2', 'bad-message')).toHaveLength(1);
  });
});

test('a server does not take a member with the same incarnation and another id for itself', () => {
  const net = withLeader({ members: ['S1', { ...member('S2'), incarnation: 'S1#1' }] });
  net.propose('S1', 'x');
  expect(net.applied('S1')).toEqual([]);
});

test.each([
  ['S1#1', { type: 'appended' }],
  ['S1#2', { refusal: 'id-in-use' }],
])('adding the leader as %s together with another server results in %j', (incarnation, result) => {
  const net = withLeader();
  const request = net.change('S1', [joining('S4'), joining('S1', { incarnation })]);
  expect(net.answer('S1', request)).toMatchObject(result);
});
