import { grantVote, hasWon, seeTerm } from './elections.js';
import type { Exercise, Rule } from './exercise.js';
import { appendEntries, followerCommit, leaderCommit, matchIndex, persist } from './logs.js';

export const rules: readonly Rule[] = [
  grantVote,
  hasWon,
  seeTerm,
  appendEntries,
  matchIndex,
  leaderCommit,
  followerCommit,
  persist,
];

const all: Exercise = {
  id: 'all',
  title: 'Your own Raft',
  question:
    'So far, each of your functions ran beside our other seven. Now your eight answers run together. Does your Raft keep every write that it has acknowledged?',
  lesson: 'rules',
  hints: [
    'Solve the eight exercises first. A run with one bug is easier to follow.',
    'Two answers that differ from figure 2 can be harmless alone and unsafe together. Look at the call that did the harm.',
  ],
};

export const exercises: readonly Exercise[] = [...rules, all];

/** The functions that an exercise checks. */
export const rulesOf = (exercise: Exercise): readonly Rule[] =>
  exercise === all ? rules : rules.filter((rule) => rule === exercise);

/** The page of the build that shows a rule in the library's code. */
export const sourcePage = ({ id }: Rule): string => `source/${id}.html`;
