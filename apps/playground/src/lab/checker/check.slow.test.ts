import { runs, seededRandom } from '@quorate/test-kit/properties';
import { describe, expect, test } from 'vitest';
import type { Answers } from './calls.js';
import { check, type Verdict } from './check.js';
import { type Decisions, decisions, figure2 } from './decisions.js';
import { replay } from './replay.js';
import { Run } from './run.js';
import { edgeCaseMistakes, mistakes } from './test/answers.js';

const mistake = (name: string) =>
  [...mistakes, ...edgeCaseMistakes].find((one) => one.name === name)!.answers;
const votesTwice = mistake('grantVote votes twice');

function runOf(verdict: Verdict): Run {
  return 'run' in verdict ? verdict.run : expect.fail(`the verdict is ${verdict.type}`);
}

test('figure 2 agrees with itself in the given number of runs, each of which is reported', () => {
  const reported: number[] = [];
  const verdict = check(figure2, { runs: 50, onProgress: (count) => reported.push(count) });
  expect(verdict).toEqual({ type: 'agrees', runs: 50 });
  expect([...new Set(reported)]).toEqual(Array.from({ length: 50 }, (_, at) => at + 1));
});

test('the same seed gives the same verdict, and another seed another search', () => {
  const verdict = check(votesTwice, { seed: 7 });
  expect(check(votesTwice, { seed: 7 })).toEqual(verdict);
  expect(check(votesTwice, { seed: 8 })).not.toEqual(verdict);
});

test('a harmless difference comes with a call that shows it', () => {
  const verdict = check({ persist: (node: object) => node }, { runs: 100 });
  expect(verdict).toMatchObject({
    type: 'differs',
    example: { decision: 'persist', differs: true, expected: { commitIndex: 0 } },
  });
});

test('the smallest differing call is reported', () => {
  expect(check(mistake('hasWon always wins with three votes'), { runs: 1 })).toMatchObject({
    example: { args: [{ servers: 6 }, { replies: [{}, {}] }], answer: true, expected: false },
  });
});

test('the reference followerCommit never lowers commitIndex', () => {
  const log = [0, 1, 1, 1].map((term, index) => ({ index, term }));
  const request = { term: 1, prevLogIndex: 1, prevLogTerm: 1, entries: [], leaderCommit: 3 };
  expect(figure2.followerCommit({ commitIndex: 2, log }, request)).toBe(2);
});

test('a vote for any log is shown by the loss of a confirmed write', () => {
  expect(check(mistake('grantVote ignores the logs'))).toMatchObject({
    damage: { type: 'lost-write', entry: { type: 'command', write: 0 } },
  });
});

test('one mistake is found among seven correct answers', () => {
  const verdict = check({ ...figure2, ...mistake('persist forgets its vote') });
  expect(verdict).toMatchObject({ damage: { type: 'two-leaders' }, run: { decisions } });
});

test('a matchIndex beyond the log is not blamed on a leaderCommit that reads the log there', () => {
  const leaderCommit: Decisions['leaderCommit'] = (leader) =>
    Math.min(leader.log[Math.max(...leader.matchIndex)]!.index, figure2.leaderCommit(leader));
  expect(check({ ...mistake('matchIndex is one too high'), leaderCommit }).type).toBe('unsafe');
});

test('an earlier run is tried first, and does not count against a corrected answer', () => {
  const earlierRuns = [runOf(check(votesTwice))];
  expect(check(votesTwice, { earlierRuns })).toMatchObject({
    type: 'unsafe',
    runs: 1,
    isEarlierRun: true,
  });
  expect(check({ grantVote: figure2.grantVote }, { earlierRuns, runs: 20 }).type).toBe('agrees');
});

test('an answer that commits only now and then is not taken for a stall', () => {
  const random = seededRandom();
  const leaderCommit: Decisions['leaderCommit'] = (leader) =>
    random() < 0.3 ? figure2.leaderCommit(leader) : leader.commitIndex;
  expect(check({ leaderCommit }, { runs: 300 }).type).toBe('differs');
});

test('the run of functions that answer at random replays with the same damage', () => {
  const random = seededRandom();
  const upTo = (highest: number) => Math.floor(random() * (highest + 1));
  const wild: Decisions = {
    grantVote: () => random() < 0.5,
    hasWon: () => random() < 0.5,
    seeTerm: ({ state }, { term }) => ({
      currentTerm: upTo(term + 1),
      votedFor: null,
      state: random() < 0.5 ? state : 'follower',
    }),
    appendEntries: ({ log }) => log.slice(0, upTo(log.length)),
    matchIndex: ({ log }) => upTo(log.length + 1),
    leaderCommit: ({ log }) => upTo(log.length - 1),
    followerCommit: ({ log }) => upTo(log.length - 1),
    persist: ({ currentTerm, log }) => ({
      currentTerm: upTo(currentTerm),
      log: log.slice(0, upTo(log.length)),
      commitIndex: upTo(log.length - 1),
    }),
  };
  for (let seed = 1; seed <= runs(20); seed++) {
    const answers = Object.fromEntries(
      decisions.map((name) => [
        name,
        (...args: never[]): unknown =>
          Reflect.apply((random() < 0.1 ? wild : figure2)[name], null, args),
      ]),
    );
    const verdict = check(answers, { seed, runs: 150 });
    expect(verdict).toHaveProperty('damage', replay(Run.parse(runOf(verdict)))?.damage);
  }
});

describe('a function without a usable answer', () => {
  function overflow(): number {
    return overflow() + 1;
  }
  const cases: [Answers, string][] = [
    [{ grantVote: () => JSON.parse('{') as unknown }, 'SyntaxError: '],
    [{ hasWon: overflow }, 'RangeError: '],
    [{ hasWon: () => undefined }, 'returned nothing. The result must be true or false.'],
    [{ grantVote: () => Promise.reject(new Error('late')) }, 'must not be async'],
    [{ grantVote: () => 'true' }, "returned 'true'"],
    [{ appendEntries: () => true }, 'the new log, or false'],
    [{ leaderCommit: () => NaN }, 'returned NaN. The commit index must be an integer.'],
    [{ seeTerm: () => ({ currentTerm: 2, state: 'follower' }) }, 'votedFor must be null'],
    [{ persist: () => ['log'] }, 'must be an object'],
    [{ seeTerm: (node: object) => ({ ...node, state: 'leader' }) }, 'can only keep its state'],
    [{ matchIndex: () => true }, 'returned true. matchIndex must be an integer.'],
    [{ matchIndex: () => 999 }, 'No log in this run has an entry 999.'],
    [{ followerCommit: () => 99 }, 'cannot commit entry 99'],
    [
      { appendEntries: () => [{ index: 1, term: 1 }] },
      'Position 0 of the log has the entry with index 1',
    ],
    [{ appendEntries: () => [{ index: 0, term: 5 }] }, 'neither stored nor received'],
    [
      { leaderCommit: (node: object) => void Object.assign(node, { commitIndex: 1 }) },
      'has no effect',
    ],
  ];

  test.each(cases)('is reported with the cause: %j %s', (answers, words) => {
    const verdict = check(answers, { runs: 100 });
    const [decision] = Object.keys(answers);
    expect(verdict).toMatchObject({ type: 'error', error: { decision } });
    expect(verdict).toHaveProperty('error.message', expect.stringContaining(words));
    expect(JSON.parse(JSON.stringify(verdict))).toEqual(verdict);
  });

  test('is reported with its stack, its unchanged arguments and the moves before it', () => {
    function studentsVote(node: { currentTerm: number }): never {
      node.currentTerm = 99;
      throw new TypeError('no');
    }
    const verdict = check({ grantVote: studentsVote });
    expect(verdict).toMatchObject({
      error: { node: 'n2', args: [{ currentTerm: 2 }, { candidateId: 'n1' }] },
      run: { moves: ['timer n1'] },
    });
    expect(verdict).toHaveProperty('error.stack', expect.stringContaining('studentsVote'));
  });
});
