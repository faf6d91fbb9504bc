import type { Scenario } from '@quorate/raft-sim/lab';
import type { Exercise } from './exercise.js';

function scenario(logs: string, phases: string[], batchSize = 64): Scenario {
  const terms = logs.split(', ').map((log) => log.split(' ').map(Number));
  return { logs: terms, batchSize, moves: phases.flatMap((phase) => phase.split(', ')) };
}

const n1Replicates = 'n1>n2, n2>n1';
const n1Wins = 'timer n1, n1>n2, n2>n1';
/** n3 has missed the term of n1, so it needs two timeouts. Its first RequestVote is never delivered. */
const n3Wins = 'timer n3, timer n3, n3>n2#2, n2>n3';
const n3Replicates = 'n3>n2#2, n2>n3';

/** The first counterexample for each exercise's starting code. The search finds short runs, but not always clear ones. */
export const scenarios: Partial<Record<Exercise['id'], Scenario>> = {
  grantVote: scenario('1, 1, 1 2 2 2', [
    n1Wins,
    n1Replicates,
    'write n1',
    n1Replicates,
    n3Wins,
    n3Replicates,
    n3Replicates,
  ]),
  hasWon: scenario('1, 1, 1, 1', [n1Wins, 'timer n3, n3>n4, n4>n3']),
  // n2 must reject the AppendEntries, or its newer log would deny the second vote.
  seeTerm: scenario('1 2, 1, 1', [n1Wins, 'timer n3, n1>n2, n3>n2, n2>n3']),
  appendEntries: scenario('1, 1, 1', [
    n1Wins,
    'copy n1>n2, n2>n1, write n1, n1>n2#2, n2>n1, n1>n2',
    'timer n2, n2>n3, n3>n2, n2>n3, n3>n2, n2>n3, n3>n2',
  ]),
  leaderCommit: scenario(
    '1 2 2 2, 1 2, 1 2 3',
    [n1Wins, n1Replicates, n1Replicates, n3Wins, n3Replicates, n3Replicates],
    2,
  ),
  followerCommit: scenario('1 2, 1 2, 1 2 2', [n1Wins, n1Replicates, 'heartbeat n1, n1>n3#3']),
  persist: scenario('1, 1, 1', [n1Wins, 'crash n2, restart n2, timer n3, n3>n2, n2>n3']),
};
