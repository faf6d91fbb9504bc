import { describe, expect, test } from 'vitest';
import { appendRequest, command, heartbeat, voteResponse } from '../cluster/messages.js';
import { Network, withLeader } from '../cluster/network.js';

const five = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** S1 is a candidate after a successful pre-vote. Its vote requests are not delivered yet. */
function withCandidate(members = ['S1', 'S2', 'S3']): Network {
  const net = new Network({ members });
  net.expire('S1');
  net.deliver({ type: 'vote-request' });
  net.deliver({ type: 'vote-response' });
  return net;
}

describe('§5.2 candidates', () => {
  test('a follower that hears from no leader for an election timeout starts an election', () => {
    const net = new Network();
    net.expire('S1');
    expect(net.now).toBeGreaterThanOrEqual(500);
    expect(net.events('S1', 'election-timeout')).toMatchObject([{ cause: 'timeout' }]);
  });

  test('a follower that hears from its leader starts no election', () => {
    const net = new Network();
    net.elect('S1');
    net.elapse(10_000);
    expect(net.events('S2', 'election-timeout')).toEqual([]);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
  });

  test('a candidate increments its term, votes for itself and requests votes from all voters', () => {
    const net = withCandidate();
    expect(net.status('S1')).toMatchObject({ role: 'candidate', term: 2, votedFor: 'S1' });
    const request = { type: 'vote-request', preVote: false, term: 2, lastIndex: 1, lastTerm: 1 };
    expect(net.sent({ from: 'S1', to: 'S2' })).toMatchObject([request]);
    expect(net.sent({ from: 'S1', to: 'S3' })).toMatchObject([request]);
  });

  test.each([
    [1, []],
    [2, ['S2']],
    [3, ['S2']],
    [4, ['S2', 'S3']],
    [5, ['S2', 'S3']],
  ])(
    'in a cluster of %i, a candidate wins with its own vote and the votes of %j',
    (size, grants) => {
      const net = withCandidate(five.slice(0, size));
      net.take();
      for (const [i, from] of grants.entries()) {
        expect(net.status('S1').role).toBe('candidate');
        net.receive('S1', from, voteResponse({ term: 2 }));
        expect(net.events('S1', 'vote-received').at(-1)).toMatchObject({ from, tally: i + 2 });
      }
      expect(net.status('S1')).toMatchObject({ role: 'leader', leader: 'S1' });
    },
  );

  test('a candidate counts a voter once, even if its answer arrives several times', () => {
    const net = withCandidate(five);
    net.take();
    for (let i = 0; i < 3; i++) net.receive('S1', 'S2', voteResponse({ term: 2 }));
    expect(net.status('S1').role).toBe('candidate');
  });

  test('a candidate does not count votes of other terms or of servers that are not members', () => {
    const net = withCandidate(five);
    net.take();
    net.receive('S1', 'S2', voteResponse({ term: 1 }));
    net.receive('S1', 'S3', voteResponse({ term: 3 }));
    net.receive('S1', 'S8', voteResponse({ term: 2 }));
    net.receive('S1', 'S9', voteResponse({ term: 2 }));
    expect(net.status('S1')).toMatchObject({ role: 'candidate', term: 2 });
  });

  test('a candidate does not count a late pre-vote as a vote', () => {
    const net = withCandidate(five);
    net.take();
    net.receive('S1', 'S4', voteResponse({ term: 2, preVote: true }));
    net.receive('S1', 'S5', voteResponse({ term: 2, preVote: true }));
    expect(net.status('S1').role).toBe('candidate');
  });

  test('a candidate counts a vote even if a refusal from an earlier term arrives first', () => {
    const net = withCandidate(five);
    net.take();
    net.receive('S1', 'S2', voteResponse({ term: 1, refusal: 'log-behind' }));
    net.receive('S1', 'S2', voteResponse({ term: 2 }));
    net.receive('S1', 'S3', voteResponse({ term: 2 }));
    expect(net.status('S1').role).toBe('leader');
  });

  test('a new leader immediately sends an entry of its own term to all followers', () => {
    const net = withCandidate();
    net.take();
    net.receive('S1', 'S2', voteResponse({ term: 2 }));
    const requests = net
      .sent({ from: 'S1' })
      .filter((message) => message.type === 'append-request');
    expect(requests).toHaveLength(2);
    for (const request of requests) {
      expect(request).toMatchObject({ term: 2, prevIndex: 1 });
      expect([...request.entries]).toMatchObject([{ index: 2, type: 'noop' }]);
    }
  });

  test('a candidate that hears from a leader of its term becomes its follower', () => {
    const net = withCandidate();
    net.receive('S1', 'S2', appendRequest({ term: 2, entries: [command(2, 2)] }));
    expect(net.status('S1')).toMatchObject({ role: 'follower', leader: 'S2', votedFor: 'S1' });
    expect(net.log('S1')).toEqual([1, 2]);
  });

  test('a candidate that hears from a leader of an older term stays a candidate', () => {
    const net = withCandidate();
    net.receive('S1', 'S2', heartbeat({ term: 1 }));
    expect(net.status('S1')).toMatchObject({ role: 'candidate', leader: null });
  });

  test('a candidate refused by a majority becomes a follower until its next timeout', () => {
    const net = withCandidate();
    net.take();
    net.receive('S1', 'S2', voteResponse({ term: 2, refusal: 'already-voted' }));
    expect(net.status('S1').role).toBe('candidate');
    net.receive('S1', 'S3', voteResponse({ term: 2, refusal: 'already-voted' }));
    expect(net.status('S1')).toMatchObject({ role: 'follower', term: 2, votedFor: 'S1' });
  });

  test('after a split vote, a leader is elected in a later term', () => {
    const net = new Network({ members: five.slice(0, 4) });
    for (const id of ['S1', 'S2']) net.expire(id);
    // S2 would yield to this request.
    net.take({ from: 'S1', to: 'S2' });
    net.deliver({ type: 'vote-request' });
    net.deliver({ type: 'vote-response' });
    expect(net.status('S1').role).toBe('candidate');
    expect(net.status('S2').role).toBe('candidate');
    // S3 votes for S1, S4 votes for S2.
    net.deliver({ from: 'S1', to: 'S3' });
    net.deliver({ from: 'S2', to: 'S4' });
    net.settle();
    for (const id of net.ids) expect(net.status(id)).toMatchObject({ term: 2, leader: null });

    net.elect('S2');
    expect(net.status('S2').term).toBe(3);
  });
});

describe('§5.2 a candidate among five voters', () => {
  /** S2 campaigns for term 3 after its connection to the leader S1 has closed. Its requests are lost. */
  function campaigning(preVote = false): Network {
    const net = withLeader({
      members: ['S1', 'S2', 'S3', 'S4', 'S5'],
      elections: { S2: { preVote } },
    });
    net.disconnect('S2', 'S1');
    net.expire('S2');
    net.take();
    return net;
  }

  test('keeps a granted vote when a late rejection of the same voter arrives', () => {
    const net = campaigning();
    net.receive('S2', 'S3', voteResponse({ term: 3 }));
    net.receive('S2', 'S3', voteResponse({ term: 2, refusal: 'leader-alive' }));
    net.receive('S2', 'S4', voteResponse({ term: 3 }));
    expect(net.status('S2').role).toBe('leader');
  });

  test('asks a voter again when its connection opens, unless the voter has responded', () => {
    const net = campaigning();
    net.receive('S2', 'S3', voteResponse({ term: 3 }));
    net.step('S2', { type: 'connection-changed', peer: 'S3', connected: true });
    net.step('S2', { type: 'connection-changed', peer: 'S4', connected: true });
    net.step('S2', { type: 'connection-changed', peer: 'S5', connected: false });
    expect(net.take()).toMatchObject([{ to: 'S4', message: { type: 'vote-request' } }]);
  });

  test('does not repeat a pre-vote request when a connection opens', () => {
    const net = campaigning(true);
    net.step('S2', { type: 'connection-changed', peer: 'S3', connected: true });
    expect(net.sent()).toEqual([]);
  });

  test('reports a pre-vote with the term that it is for', () => {
    expect(campaigning(true).events('S2', 'vote-received')).toMatchObject([{ term: 3 }]);
  });

  test.each([
    ['retries early if only the lost leader could decide a split vote', 'already-voted', 110],
    ['waits for its whole timeout if the voters reject its log', 'log-behind', 775],
  ] as const)('%s', (_, refusal, electionInMs) => {
    const net = campaigning();
    net.receive('S2', 'S3', voteResponse({ term: 3, refusal }));
    expect(net.status('S2').electionInMs).toBeCloseTo(775);
    net.receive('S2', 'S4', voteResponse({ term: 3, refusal }));
    expect(net.status('S2').electionInMs).toBeCloseTo(electionInMs);
  });
});
