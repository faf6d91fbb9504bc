import { fc, runs, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { decisions } from './decisions.js';
import { replay } from './replay.js';
import { Run } from './run.js';

function runOf(moves: string, rest: Partial<Run> = {}): Run {
  const opening = { logs: [[1], [1], [1]], batchSize: 64, reliableFrom: null };
  return { version: 1, decisions: [], answers: [], moves: moves.split(', '), ...opening, ...rest };
}

const n1Leads = 'timer n1, n1>n2, n2>n1';
/** n2 has entries 2 and 3, and n1 has confirmed the write in entry 3. */
const n1Confirms = `${n1Leads}, write n1, n1>n2, n2>n1, n1>n2, n2>n1`;

test('the harmful call is the one that the damage needs, not an earlier or later difference', () => {
  // The candidates n3 and n1 also vote for each other, but those replies never arrive.
  const run = runOf(`timer n3, ${n1Leads}, n1>n3, n3>n2, n3>n1, n2>n3`, {
    decisions: ['grantVote'],
    answers: [
      [1, true],
      [2, true],
      [3, true],
    ],
  });
  const replayed = replay(run)!;
  expect(replayed.damage).toEqual({ type: 'two-leaders', term: 2, nodes: ['n1', 'n3'] });
  expect(replayed.calls.filter(({ differs }) => differs)).toHaveLength(3);
  expect(replayed.calls[replayed.harmfulCall!]).toMatchObject({
    move: 5,
    node: 'n2',
    answer: true,
    expected: false,
  });
});

test('a confirmed write is gone only when a leader without it has committed', () => {
  const n3Leads = `${n1Confirms}, timer n3, timer n3, n3>n2#2, n2>n3`;
  const vote: Partial<Run> = { decisions: ['grantVote'], answers: [[1, true]] };
  const entry = { index: 3, term: 2, type: 'command', write: 0 };
  expect(replay(runOf(n3Leads, vote))?.damage).toEqual({
    type: 'incomplete-leader',
    leader: 'n3',
    term: 3,
    entry,
  });
  expect(replay(runOf(`${n3Leads}, n3>n2#2, n2>n3`, vote))?.damage).toEqual({
    type: 'lost-write',
    entry,
    confirmedBy: 'n1',
    leader: 'n3',
    term: 3,
  });
});

test("a heartbeat is an AppendEntries without entries, and carries the leader's whole commit index", () => {
  const run = runOf(`${n1Confirms}, heartbeat n1, n1>n3#3`, { decisions: ['appendEntries'] });
  expect(replay(run)?.calls.at(-1)).toMatchObject({
    node: 'n3',
    args: [{}, { term: 2, prevLogIndex: 1, prevLogTerm: 1, entries: [], leaderCommit: 3 }],
  });
});

test('a node restarts with only what persist has kept', () => {
  const kept = { currentTerm: 0, votedFor: null, log: [0, 1, 2], commitIndex: 2 };
  const run = runOf(`${n1Confirms}, crash n1, restart n1`, {
    decisions: ['persist'],
    answers: [[0, kept]],
  });
  expect(replay(run)?.nodes[0]).toEqual({
    role: 'follower',
    term: 0,
    votedFor: null,
    commitIndex: 2,
    log: [1, 2],
  });
});

test('a run cannot claim a stall in which all answers are those of figure 2', () => {
  expect(replay(runOf('timer n1', { reliableFrom: 0 }))?.damage).toBeNull();
});

test.each<[string, Run]>([
  ['a message that does not wait', runOf('timer n1, n1>n2#2')],
  ['a node that does not exist', runOf('timer n4')],
  ['a write at a follower', runOf('write n1')],
  ['an answer of another decision', runOf(n1Leads, { decisions: ['hasWon'], answers: [[0, 3]] })],
  ['stored logs that break Log Matching', runOf('timer n1', { logs: [[1, 2, 3], [1, 1, 3], [1]] })],
])('a run with %s is not replayed', (_, run) => {
  expect(replay(Run.parse(run))).toBeNull();
});

test.each<[string, object]>([
  ['another version', { version: 2 }],
  ['six nodes', { logs: Array(6).fill([1]) }],
  ['terms that decrease', { logs: [[1, 3, 2], [1], [1]] }],
  ['too many moves', { moves: Array(201).fill('timer n1') }],
  ['a move that the lab never makes', { moves: ['read n1'] }],
  ['a text as an answer', { answers: [[0, '<b>']] }],
])('the parser refuses a run with %s', (_, change) => {
  expect(Run.safeParse({ ...runOf(n1Leads), ...change }).success).toBe(false);
});

const sample = runOf(`${n1Confirms}, crash n2, restart n2, heartbeat n1, copy n1>n2, n1>n2`, {
  decisions: [...decisions],
});
const small = fc.nat(4);
const terms = fc.array(small, { maxLength: 4 }).map((rest) => [1, ...rest]);
const vote = { currentTerm: small, votedFor: fc.constantFrom(null, 'n1', '') };
const answer = fc.oneof(
  fc.boolean(),
  small,
  terms.map((log) => [0, ...log]),
  fc.record({ ...vote, state: fc.constantFrom('follower', 'candidate', 'leader') }),
  fc.record({ ...vote, log: fc.constant([0, 1]), commitIndex: small }),
);
const change = fc.oneof(
  fc.dictionary(fc.constantFrom(...Object.keys(sample)), fc.jsonValue({ maxDepth: 3 }), {
    maxKeys: 1,
  }),
  fc.record({ logs: fc.array(terms, { minLength: 3, maxLength: 5 }) }),
  fc.record({ moves: fc.shuffledSubarray(sample.moves) }),
  fc.record({
    answers: fc.array(fc.tuple(fc.nat(25), answer), { maxLength: 2 }),
    reliableFrom: small,
  }),
);

test.prop([change], { numRuns: runs(1_000) })(
  'a changed run is refused or replayed, without an exception',
  (changed) => {
    const run = Run.safeParse({ ...sample, ...changed }).data;
    const replayed = run && replay(run);
    if (replayed) expect(replayed.nodes).toHaveLength(run.logs.length);
  },
);
