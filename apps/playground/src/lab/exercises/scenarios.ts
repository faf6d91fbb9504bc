import type { Decision } from '../checker/decisions.js';
import type { Scenario } from '../checker/run.js';
import { rulesOf } from './catalogue.js';
import type { Exercise } from './exercise.js';

function scenario(rule: Decision, logs: string, phases: string[], batchSize = 64) {
  const terms = logs.split(', ').map((log) => log.split(' ').map(Number));
  return { rule, logs: terms, batchSize, moves: phases.flatMap((phase) => phase.split(', ')) };
}

const n1Replicates = 'n1>n2, n2>n1';
const n1Wins = 'timer n1, n1>n2, n2>n1';
/** n3 has missed the term of n1, so it needs two timeouts. Its first RequestVote is never delivered. */
const n3Wins = 'timer n3, timer n3, n3>n2#2, n2>n3';
const n3Replicates = 'n3>n2#2, n2>n3';
const n2TakesOver = 'timer n2, n2>n3, n3>n2, n2>n3, n3>n2, n2>n3, n3>n2';

/** Each rule's first scenario is the counterexample for its starting code. The search finds short runs, but not always clear ones. */
const scenarios = [
  scenario('grantVote', '1, 1, 1 2 2 2', [
    n1Wins,
    n1Replicates,
    'write n1',
    n1Replicates,
    n3Wins,
    n3Replicates,
    n3Replicates,
  ]),
  scenario('hasWon', '1, 1, 1, 1', [n1Wins, 'timer n3, n3>n4, n4>n3']),
  // n2 must reject the AppendEntries, or its newer log would deny the second vote.
  scenario('seeTerm', '1 2, 1, 1', [n1Wins, 'timer n3, n1>n2, n3>n2, n2>n3']),
  scenario('appendEntries', '1, 1, 1', [
    n1Wins,
    'copy n1>n2, n2>n1, write n1, n1>n2#2, n2>n1, n1>n2',
    n2TakesOver,
  ]),
  scenario('matchIndex', '1, 1, 1', [n1Wins, 'n1>n2, write n1, n2>n1', n2TakesOver]),
  // The search does not find this: n2's reply to n1 waits while n3 replaces those entries, and n1 is elected again.
  scenario(
    'matchIndex',
    '1 2 2 2 2, 1, 1 3',
    [
      n1Wins,
      n1Replicates,
      'n1>n2',
      'timer n3, timer n3, n3>n2#2, n2>n3, n3>n1#3, n1>n3#3, n3>n1#3',
      'timer n1, n1>n3#4, n3>n1#3, write n1, n2>n1',
      'timer n3, n3>n2#3, n2>n3, n3>n2#3, n2>n3, n3>n2#3, n2>n3',
    ],
    4,
  ),
  scenario(
    'leaderCommit',
    '1 2 2 2, 1 2, 1 2 3',
    [n1Wins, n1Replicates, n1Replicates, n3Wins, n3Replicates, n3Replicates],
    2,
  ),
  scenario('followerCommit', '1 2, 1 2, 1 2 2', [n1Wins, n1Replicates, 'heartbeat n1, n1>n3#3']),
  scenario('persist', '1, 1, 1', [n1Wins, 'crash n2, restart n2, timer n3, n3>n2, n2>n3']),
];

export const scenariosOf = (exercise: Exercise): Scenario[] =>
  scenarios.filter(({ rule }) => rulesOf(exercise).some(({ id }) => id === rule));
