import type { BrokenRule } from './broken-rule.js';
import { commitsOldTerm, commitsWithoutComparing } from './committing.js';
import { countsRefusals, votesForAnyLog } from './outdated-leader.js';
import { forgetsItsVote, staysLeader } from './two-leaders.js';

export const brokenRules: readonly BrokenRule[] = [
  votesForAnyLog,
  countsRefusals,
  forgetsItsVote,
  staysLeader,
  commitsWithoutComparing,
  commitsOldTerm,
];
