import { describe, expect, test } from 'vitest';
import { heartbeat, voteRequest, voteResponse } from '../cluster/messages.js';
import { Network, withLeader } from '../cluster/network.js';

const five = ['S1', 'S2', 'S3', 'S4', 'S5'];

describe('thesis §9.6 pre-vote', () => {
  test('a pre-vote changes neither term nor vote of any server and writes nothing', () => {
    const net = new Network();
    let writes = 0;
    net.watch = (_, { write }) => void (writes += write === null ? 0 : 1);
    net.expire('S1');
    net.deliver();
    expect(net.status('S1')).toMatchObject({ role: 'pre-candidate', term: 1, votedFor: null });
    expect(net.status('S2')).toMatchObject({ role: 'follower', term: 1, votedFor: null });
    expect(writes).toBe(0);
  });

  test('pre-vote requests and responses carry the next term', () => {
    const net = new Network();
    net.expire('S1');
    expect(net.sent({ to: 'S2' })).toMatchObject([{ preVote: true, term: 2 }]);
    net.deliver();
    expect(net.sent({ from: 'S2' })).toMatchObject([{ preVote: true, term: 2, refusal: null }]);
  });

  test('a server may grant pre-votes to several candidates in one term', () => {
    const net = new Network();
    const request = voteRequest({ term: 2, preVote: true });
    for (const from of ['S2', 'S3']) net.receive('S1', from, request);
    expect(net.sent({ from: 'S1' })).toMatchObject([{ refusal: null }, { refusal: null }]);
  });

  test('a candidate increments its term only after a majority has granted its pre-vote', () => {
    const net = new Network({ members: five });
    net.expire('S1');
    net.take();
    net.receive('S1', 'S2', voteResponse({ term: 2, preVote: true }));
    expect(net.status('S1')).toMatchObject({ role: 'pre-candidate', term: 1 });
    net.receive('S1', 'S3', voteResponse({ term: 2, preVote: true }));
    expect(net.status('S1')).toMatchObject({ role: 'candidate', term: 2 });
  });

  test('an isolated server keeps its term and does not depose the leader when it returns', () => {
    const net = new Network();
    net.elect('S1');
    net.isolate('S3');
    net.elapse(20_000);
    expect(net.status('S3')).toMatchObject({ term: 2 });
    net.heal();
    net.elapse(2000);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
    expect(net.status('S3')).toMatchObject({ role: 'follower', leader: 'S1' });
  });

  test('a leader, and a follower that hears from it, refuse pre-votes', () => {
    const net = new Network();
    net.elect('S1');
    net.expire('S3');
    net.receive('S2', 'S1', heartbeat({ term: 2 }));
    net.deliver({ type: 'vote-request' });
    const answers = net.sent({ to: 'S3', type: 'vote-response' });
    expect(answers).toMatchObject([{ refusal: 'leader-alive' }, { refusal: 'leader-alive' }]);
  });

  test('the refusal of a pre-vote for an old term makes the candidate adopt the newer term', () => {
    const net = new Network({ hardStates: { S2: { term: 7, votedFor: null } } });
    net.receive('S2', 'S1', voteRequest({ term: 2, preVote: true }));
    net.settle();
    expect(net.status('S1').term).toBe(7);
  });

  test('a pre-vote for the current term of the voter is refused as stale', () => {
    const net = new Network({ hardStates: { S2: { term: 7, votedFor: null } } });
    net.receive('S2', 'S1', voteRequest({ term: 7, preVote: true }));
    expect(net.sent({ to: 'S1' })).toMatchObject([{ term: 7, refusal: 'stale-term' }]);
  });

  test('the only server with an up-to-date log is elected, although its term is the lowest', () => {
    const net = new Network({
      logs: { S1: [1, 3, 3], S2: [1, 3, 3], S3: [1] },
      hardStates: { S3: { term: 8, votedFor: null } },
    });
    net.crash('S2');
    net.elapse(5000);
    expect(net.status('S1').role).toBe('leader');
    expect(net.log('S3')).toEqual([1, 3, 3, net.status('S1').term]);
  });

  test('a pre-candidate can vote for another candidate', () => {
    const net = new Network();
    net.expire('S1');
    net.take();
    net.receive('S1', 'S2', voteRequest({ term: 2 }));
    expect(net.status('S1')).toMatchObject({ role: 'follower', term: 2, votedFor: 'S2' });
  });

  test('a pre-candidate that hears from its leader again becomes its follower', () => {
    const net = new Network();
    net.elect('S1');
    net.expire('S2');
    expect(net.status('S2')).toMatchObject({ role: 'pre-candidate', leader: null });
    net.take({ type: 'vote-request' });
    net.elapse(100);
    expect(net.status('S2')).toMatchObject({ role: 'follower', leader: 'S1', term: 2 });
  });

  test('if two servers request pre-votes at the same time, one of them is elected', () => {
    const net = new Network();
    net.expire('S1');
    net.expire('S2');
    net.settle();
    net.elapse(5000);
    expect(net.ids.filter((id) => net.status(id).role === 'leader')).toHaveLength(1);
  });
});

describe('a closed connection', () => {
  test('a follower whose connection to the leader closes starts an election within 100 ms', () => {
    const net = new Network();
    net.elect('S1');
    net.crash('S1');
    net.disconnect('S2', 'S1');
    expect(net.status('S2').electionInMs).toBeLessThanOrEqual(100);
    net.disconnect('S3', 'S1');
    net.elapse(200);
    expect(net.status('S2')).toMatchObject({ role: 'leader', term: 3 });
  });

  test('a follower that only lost its connection gets no votes and returns to the leader', () => {
    const net = new Network();
    net.elect('S1');
    net.elapse(100);
    net.disconnect('S2', 'S1');
    net.elapse(1000);
    expect(net.events('S2', 'election-started')).toMatchObject([{ preVote: true }]);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
    expect(net.status('S2')).toMatchObject({ role: 'follower', leader: 'S1' });
  });

  test('a closed connection to another follower does not change the election timeout', () => {
    const net = new Network();
    net.elect('S1');
    const before = net.status('S2').electionInMs;
    net.disconnect('S2', 'S3');
    expect(net.status('S2').electionInMs).toBe(before);
  });
});

test('pre-vote requests do not wait for a pending write', () => {
  const net = new Network();
  net.slowDisk('S1');
  net.receive('S1', 'S2', heartbeat({ term: 2 }));
  net.expire('S1');
  expect(net.sent({ type: 'vote-request' })).toHaveLength(2);
});

test('a follower grants pre-votes once its leader has been silent for the shortest election timeout', () => {
  const net = withLeader();
  net.now += 500;
  net.receive('S2', 'S3', voteRequest({ term: 3, preVote: true, lastIndex: 2, lastTerm: 2 }));
  expect(net.sent()).toMatchObject([{ refusal: null }]);
});
