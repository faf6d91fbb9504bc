import { describe, expect, test } from 'vitest';
import type { VoteRequest } from '../../src/core/message.js';
import { heartbeat, voteRequest, voteResponse } from '../cluster/messages.js';
import { Network, withLeader } from '../cluster/network.js';

const preVote = (fields: Partial<VoteRequest> = {}) =>
  voteRequest({ term: 3, preVote: true, lastIndex: 2, lastTerm: 2, ...fields });

/** S2 collects pre-votes for term 3, and its log ends with entry 2 of term 2. */
function withPreCandidate(): Network {
  const net = new Network({ logs: { S2: [1, 2] } });
  net.expire('S2');
  net.take();
  return net;
}

describe('a pre-candidate that gets the pre-vote request of a rival', () => {
  test.each([
    ['yields to an equal log and a lower id', 'S1', {}, 'follower'],
    ['yields to a longer log', 'S3', { lastIndex: 3 }, 'follower'],
    ['yields to a later last term', 'S3', { term: 4, lastIndex: 1, lastTerm: 3 }, 'follower'],
    ['yields to a requested election', 'S3', { transfer: true }, 'follower'],
    ['continues against an equal log and a higher id', 'S3', {}, 'pre-candidate'],
    ['continues against a shorter log', 'S1', { lastIndex: 1 }, 'pre-candidate'],
  ])('%s', (_, rival, fields, role) => {
    const net = withPreCandidate();
    net.receive('S2', rival, preVote(fields));
    expect(net.status('S2')).toMatchObject({ role, term: 2, votedFor: null });
  });

  test('continues if its own election was requested', () => {
    const net = new Network({ logs: { S2: [1, 2] } });
    net.campaign('S2');
    net.receive('S2', 'S1', preVote());
    expect(net.status('S2').role).toBe('pre-candidate');
  });

  test('yields once in a term, so a rival that receives nothing cannot prevent an election', () => {
    const net = withPreCandidate();
    net.receive('S2', 'S1', preVote());
    net.expire('S2');
    net.receive('S2', 'S1', preVote());
    net.receive('S2', 'S3', voteResponse({ term: 3, preVote: true }));
    expect(net.status('S2')).toMatchObject({ role: 'candidate', term: 3 });
  });

  test('yields again in the same term after it has heard from the leader', () => {
    const net = withPreCandidate();
    net.receive('S2', 'S1', preVote());
    net.receive('S2', 'S3', heartbeat({ term: 2 }));
    net.expire('S2');
    net.receive('S2', 'S1', preVote());
    expect(net.status('S2').role).toBe('follower');
  });
});

test('a candidate continues when it grants a pre-vote for the next term', () => {
  const net = withPreCandidate();
  net.receive('S2', 'S3', voteResponse({ term: 3, preVote: true }));
  net.receive('S2', 'S1', preVote({ term: 4 }));
  expect(net.status('S2').role).toBe('candidate');
});

test.each([3, 5])(
  'if all followers of %i voters campaign at the same time, the next term has a leader',
  (size) => {
    const members = Array.from({ length: size }, (_, at) => `S${at + 1}`);
    const net = withLeader({ members });
    net.crash('S1');
    for (const id of members.slice(1)) net.disconnect(id, 'S1');
    for (const id of members.slice(1)) net.expire(id);
    net.settle();
    expect(net.status('S2')).toMatchObject({ role: 'leader', term: 3 });
  },
);

test('the retry window doubles with each consecutive split vote, up to the shortest election timeout', () => {
  const net = withLeader({ elections: { S2: { preVote: false } } });
  net.disconnect('S2', 'S1');
  const waits = [net.status('S2').electionInMs];
  for (const term of [3, 4, 5, 6]) {
    net.expire('S2');
    net.receive('S2', 'S3', voteResponse({ term, refusal: 'already-voted' }));
    waits.push(net.status('S2').electionInMs);
  }
  // The random number of S2 is always 0.55.
  expect(waits.map((ms) => Math.round(Number(ms) / 0.55))).toEqual([100, 200, 400, 500, 500]);
});
