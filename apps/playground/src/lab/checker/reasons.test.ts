import { expect, test } from 'vitest';
import { callOf } from './calls.js';
import type { Arguments, Decision } from './decisions.js';
import { reasonOf } from './reasons.js';

const logOf = (...terms: number[]) => [0, ...terms].map((term, index) => ({ index, term }));
const node = { currentTerm: 3, votedFor: null, commitIndex: 1, log: logOf(1, 2, 3) };
const vote = { term: 3, candidateId: 'n2', lastLogIndex: 3, lastLogTerm: 3 };
const append = { term: 3, prevLogIndex: 1, prevLogTerm: 1, entries: [], leaderCommit: 3 };
const candidate = { currentTerm: 3, votedFor: 'n1', state: 'candidate' } as const;
const replies = [
  { from: 'n2', term: 3, voteGranted: true },
  { from: 'n2', term: 3, voteGranted: true },
  { from: 'n3', term: 2, voteGranted: true },
];

const leader = { currentTerm: 3, log: node.log, nextIndex: 4, matchIndex: 0 };
const accepted = { term: 3, success: true };

type Mistake = { [D in Decision]: [D, reason: string, answer: unknown, ...Arguments<D>] }[Decision];

const mistakes: Mistake[] = [
  ['grantVote', 'term 2 is older', true, node, { ...vote, term: 2 }],
  ['grantVote', 'already voted for n3', true, { ...node, votedFor: 'n3' }, vote],
  ['grantVote', 'ends in term 2 and the node’s in term 3', true, node, { ...vote, lastLogTerm: 2 }],
  [
    'grantVote',
    'index 3, so the candidate’s log is less',
    true,
    node,
    { ...vote, lastLogIndex: 2 },
  ],
  ['grantVote', 'log is up-to-date', false, node, vote],
  [
    'hasWon',
    '2 of 4 votes, which is not a majority',
    true,
    { currentTerm: 3, servers: 4 },
    { replies },
  ],
  [
    'hasWon',
    '2 of 3 votes, which is a majority',
    false,
    { currentTerm: 3, servers: 3 },
    { replies },
  ],
  ['seeTerm', 'Term 4 is newer', candidate, candidate, { type: 'reply', term: 4 }],
  [
    'seeTerm',
    'changes nothing',
    { ...candidate, currentTerm: 2 },
    candidate,
    { type: 'reply', term: 2 },
  ],
  [
    'seeTerm',
    'another candidate has won',
    candidate,
    candidate,
    { type: 'AppendEntries', term: 3 },
  ],
  [
    'seeTerm',
    'keeps its vote',
    { ...candidate, votedFor: null },
    candidate,
    { type: 'reply', term: 3 },
  ],
  ['appendEntries', 'term 2 is older', node.log, node, { ...append, term: 2 }],
  ['appendEntries', 'no entry 2 of term 1', node.log, node, { ...append, prevLogIndex: 2 }],
  ['appendEntries', 'deletes nothing', logOf(1), node, append],
  [
    'appendEntries',
    'entry 2 has another term',
    false,
    node,
    { ...append, entries: logOf(1, 3).slice(2) },
  ],
  [
    'appendEntries',
    'from index 4 on',
    false,
    node,
    { ...append, entries: logOf(1, 2, 3, 3).slice(2) },
  ],
  ['matchIndex', 'rejection confirms no entry', 1, leader, append, { term: 3, success: false }],
  ['matchIndex', 'belongs to term 2', 1, leader, { ...append, term: 2 }, { ...accepted, term: 2 }],
  ['matchIndex', 'index 1, where the request ends, and says nothing', 3, leader, append, accepted],
  ['matchIndex', 'index 1, where the request ends.', 0, leader, append, accepted],
  [
    'leaderCommit',
    '2 of 3 nodes store entry 3, which is a majority',
    1,
    { ...node, matchIndex: [3, 3, 0] },
  ],
  [
    'leaderCommit',
    '1 of 3 nodes stores entry 3, which is not a',
    3,
    { ...node, matchIndex: [3, 2, 0] },
  ],
  ['leaderCommit', 'could still overwrite it', 2, { ...node, matchIndex: [3, 2, 0] }],
  ['leaderCommit', 'Entry 1 is already committed', 0, { ...node, matchIndex: [3, 0, 0] }],
  ['followerCommit', 'the logs match up to entry 1', 3, node, append],
  ['followerCommit', 'never decreases', 0, node, { ...append, leaderCommit: 0 }],
  ['persist', 'restart in term 3', { log: node.log }, node],
  ['persist', 'voted for n3 in term 3', node, { ...node, votedFor: 'n3' }],
  ['persist', 'up to index 3', { currentTerm: 3 }, node],
  ['persist', 'commitIndex only in memory', node, node],
];

test.each(mistakes)(
  'a mistake in %s is explained with “%s”',
  (decision, reason, answer, ...args) => {
    const call = callOf(() => answer, { node: 'n1', decision, args: args as Arguments<Decision> });
    expect(call.differs).toBe(true);
    expect(reasonOf(call)).toContain(reason);
  },
);

test('matchIndex is not blamed if a faulty follower has accepted a request of an old term', () => {
  const args: Arguments<'matchIndex'> = [leader, { ...append, term: 2 }, accepted];
  expect(callOf(() => 1, { node: 'n1', decision: 'matchIndex', args }).differs).toBe(false);
});
