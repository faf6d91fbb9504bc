import { describe, expect, test } from 'vitest';
import { heartbeat, voteRequest, voteResponse } from '../cluster/messages.js';
import { Network } from '../cluster/network.js';
import { member } from '../cluster/server.js';

const five = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** S1 is a candidate after a successful pre-vote. Its vote requests are not delivered yet. */
function withCandidate(members = ['S1', 'S2', 'S3']): Network {
  const net = new Network({ members });
  net.expire('S1');
  net.deliver({ type: 'vote-request' });
  net.deliver({ type: 'vote-response' });
  return net;
}

describe('§5.2 voting', () => {
  test('a server votes for one candidate per term, on a first-come-first-served basis', () => {
    const net = new Network({ members: five });
    net.receive('S1', 'S2', voteRequest({ term: 2 }));
    net.receive('S1', 'S3', voteRequest({ term: 2 }));
    net.receive('S1', 'S2', voteRequest({ term: 2 }));
    expect(net.sent({ from: 'S1' })).toMatchObject([
      { term: 2, refusal: null },
      { term: 2, refusal: 'already-voted' },
      { term: 2, refusal: null },
    ]);
  });

  test('a server may vote for another candidate in a later term', () => {
    const net = new Network();
    net.receive('S1', 'S2', voteRequest({ term: 2 }));
    net.receive('S1', 'S3', voteRequest({ term: 3 }));
    expect(net.status('S1')).toMatchObject({ term: 3, votedFor: 'S3' });
  });

  test('a server remembers its vote after a crash', () => {
    const net = new Network();
    net.receive('S1', 'S2', voteRequest({ term: 2 }));
    net.take();
    net.restart('S1');
    net.receive('S1', 'S3', voteRequest({ term: 2 }));
    expect(net.sent({ from: 'S1' })).toMatchObject([{ refusal: 'already-voted' }]);
  });

  test('a server sends its vote only after the vote is durable', () => {
    const net = new Network();
    net.slowDisk('S1');
    net.receive('S1', 'S2', voteRequest({ term: 2 }));
    expect(net.sent({ from: 'S1' })).toEqual([]);
    net.persist('S1');
    expect(net.sent({ from: 'S1' })).toMatchObject([{ type: 'vote-response', refusal: null }]);
  });

  test('a vote that a crash has erased was never sent', () => {
    const net = new Network();
    net.slowDisk('S1');
    net.receive('S1', 'S2', voteRequest({ term: 2 }));
    net.restart('S1');
    expect(net.sent({ from: 'S1' })).toEqual([]);
    expect(net.status('S1')).toMatchObject({ term: 1, votedFor: null });
  });

  test('term and vote are written as one record, so a crash cannot separate them', () => {
    const net = new Network();
    net.slowDisk('S1');
    net.receive('S1', 'S2', voteRequest({ term: 2 }));
    expect(net.server('S1').writes).toMatchObject([{ hardState: { term: 2, votedFor: 'S2' } }]);
  });

  test('a repeated vote request is answered only after the first vote is durable', () => {
    const net = new Network();
    net.slowDisk('S1');
    net.receive('S1', 'S2', voteRequest({ term: 2 }));
    net.receive('S1', 'S2', voteRequest({ term: 2 }));
    expect(net.sent({ from: 'S1' })).toEqual([]);
    net.persist('S1');
    expect(net.sent({ from: 'S1' })).toHaveLength(2);
  });

  test('a candidate requests votes and counts its own only after its own vote is durable', () => {
    const net = new Network();
    net.slowDisk('S1');
    net.expire('S1');
    net.deliver({ type: 'vote-request' });
    net.deliver({ type: 'vote-response' });
    expect(net.status('S1').role).toBe('candidate');
    expect(net.sent({ from: 'S1' })).toEqual([]);
    net.receive('S1', 'S2', voteResponse({ term: 2 }));
    expect(net.status('S1').role).toBe('candidate');
    net.persist('S1', 1);
    expect(net.status('S1').role).toBe('leader');
  });

  test('a candidate that becomes a follower in the same term keeps its vote', () => {
    const net = withCandidate();
    net.take();
    net.receive('S1', 'S2', heartbeat({ term: 2 }));
    expect(net.status('S1')).toMatchObject({ role: 'follower', votedFor: 'S1' });
    net.take();
    net.now += 2000;
    net.receive('S1', 'S3', voteRequest({ term: 2 }));
    expect(net.sent({ from: 'S1' })).toMatchObject([{ refusal: 'already-voted' }]);
  });

  test('a server that grants a vote resets its own election timeout', () => {
    const net = new Network();
    net.now = 700;
    net.receive('S1', 'S2', voteRequest({ term: 2 }));
    expect(net.status('S1').electionInMs).toBeGreaterThanOrEqual(500);
  });

  test('a server that refuses a vote does not reset its election timeout', () => {
    const net = new Network();
    net.now = 700;
    net.receive('S1', 'S2', voteRequest({ term: 2, lastIndex: 0, lastTerm: 0 }));
    expect(net.status('S1').electionInMs).toBe(50);
  });

  test('a learner never starts an election, even without a leader', () => {
    const net = new Network({ members: ['S1', 'S2', 'S3', member('S4', 'learner')] });
    net.elect('S1');
    net.isolate('S4');
    net.elapse(5000);
    expect(net.status('S4')).toMatchObject({ role: 'follower', leader: null, electionInMs: null });
    expect(net.events('S4', 'election-started')).toEqual([]);
  });
});

test('a server that has not voted yet rejects a candidate of an earlier term', () => {
  const net = new Network({ hardStates: { S1: { term: 5, votedFor: null } } });
  net.receive('S1', 'S2', voteRequest({ term: 4 }));
  expect(net.sent()).toEqual([voteResponse({ term: 5, refusal: 'stale-term' })]);
});

test('a repeated vote request causes no second write', () => {
  const net = new Network();
  net.slowDisk('S1');
  net.receive('S1', 'S2', voteRequest({ term: 2 }));
  net.receive('S1', 'S2', voteRequest({ term: 2 }));
  expect(net.server('S1').writes).toHaveLength(1);
});
