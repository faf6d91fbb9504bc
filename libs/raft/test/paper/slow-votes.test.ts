import { describe, expect, test } from 'vitest';
import type { VoteResponse } from '../../src/core/message.js';
import { heartbeat, voteRequest, voteResponse } from '../cluster/messages.js';
import { Network } from '../cluster/network.js';

/** S1 always draws the middle of a random range. */
const timeoutMs = 750;
const timerOf = (net: Network) => net.status('S1').electionInMs;

/** S1 is a candidate in term 2, and has not yet stored its vote. */
function withCandidate(): Network {
  const net = new Network({ elections: { S1: { preVote: false } } });
  net.slowDisk('S1');
  net.expire('S1');
  return net;
}

function persistAfter(net: Network, ms: number): void {
  net.now += ms;
  net.persist('S1');
}

describe('a slow write of a vote', () => {
  test.each([
    ['a single server', ['S1'], ['S1']],
    ['three servers', ['S1', 'S2', 'S3'], ['S1', 'S2', 'S3']],
    ['two servers, of which one is fast', ['S1', 'S2'], ['S2']],
  ])('prevents no election among %s', (_, members, slow) => {
    const net = new Network({ members });
    for (const id of slow) net.slowDisk(id);
    for (let sync = 0; sync < 10; sync++) {
      const batches = slow.map((id) => [id, net.server(id).writes.length] as const);
      net.elapse(1500);
      for (const [id, count] of batches) net.persist(id, count);
      net.settle();
    }
    expect(net.status('S1').commitIndex).toBe(2);
  });

  test.each([
    [100, timeoutMs - 100],
    [600, timeoutMs + 2.5 * 600],
    [60_000, timeoutMs + 2.5 * 2000],
  ])('that takes %i ms leaves %i ms for the other votes', (writeMs, leftMs) => {
    const net = withCandidate();
    persistAfter(net, writeMs);
    expect(timerOf(net)).toBe(leftMs);
  });

  test('adds no time after a storage fault', () => {
    const net = withCandidate();
    net.stallDisk('S1');
    persistAfter(net, 3000);
    expect(timerOf(net)).toBe(timeoutMs);
  });

  test('adds no time for a candidate whose log is too short', () => {
    const net = withCandidate();
    net.receive('S1', 'S2', voteRequest({ term: 3, lastIndex: 0, lastTerm: 0 }));
    persistAfter(net, 600);
    expect(timerOf(net)).toBe(timeoutMs);
  });

  test('does not delay the detection of a silent leader', () => {
    const net = withCandidate();
    net.receive('S1', 'S2', heartbeat({ term: 2 }));
    persistAfter(net, 600);
    expect(timerOf(net)).toBe(timeoutMs - 600);
  });

  test('that never ends does not delay an election among the other servers', () => {
    const net = withCandidate();
    net.elapse(1000);
    expect(net.status('S3').leader).toBe('S2');
  });
});

describe('the time for votes', () => {
  /** S1 is a candidate in term 3, and gets responses to its election of term 2. */
  function afterResponses(count: number, fields: Partial<VoteResponse> = {}): Network {
    const members = ['S1', 'S2', 'S3', 'S4', 'S5'];
    const net = new Network({ members, elections: { S1: { preVote: false } } });
    net.expire('S1');
    net.expire('S1');
    for (let i = 0; i < count; i++) net.receive('S1', 'S2', voteResponse({ term: 2, ...fields }));
    return net;
  }

  test.each([
    [0, 1],
    [1, 2],
    [2, 4],
    [9, 8],
  ])('after %i late votes is %i election timeouts, for a candidate and a voter', (votes, times) => {
    const net = afterResponses(votes);
    expect(timerOf(net)).toBe(times * timeoutMs);
    net.expire('S1');
    expect(timerOf(net)).toBe(times * timeoutMs);
    net.now += 100;
    net.receive('S1', 'S2', voteRequest({ term: 9, lastIndex: 1, lastTerm: 1 }));
    expect(timerOf(net)).toBe(times * timeoutMs);
  });

  test.each<[string, Partial<VoteResponse>]>([
    ['a late rejection', { refusal: 'already-voted' }],
    ['a late pre-vote', { preVote: true }],
    ['a vote that arrives in time', { term: 3 }],
  ])('does not grow with %s', (_, fields) => {
    expect(timerOf(afterResponses(1, fields))).toBe(timeoutMs);
  });

  test('is one election timeout again once a leader is known, although more votes arrive', () => {
    const net = afterResponses(2);
    net.receive('S1', 'S2', heartbeat({ term: 3 }));
    net.receive('S1', 'S3', voteResponse({ term: 2 }));
    net.expire('S1');
    expect(timerOf(net)).toBe(timeoutMs);
  });
});
