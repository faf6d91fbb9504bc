import { moves, type Variant } from './puzzle.js';

export const withoutReadCheck = {
  fault: 'reads-without-proof',
  rule: 'A leader serves a read only after a majority has confirmed that it still leads.',
};

/** The variants of the last puzzle. To do damage, each needs a crash, or a message that is held back. */
export const missingRules: readonly [Variant, ...Variant[]] = [
  {
    without: {
      fault: 'forgets-its-vote',
      rule: 'A node keeps its vote on disk, so that it votes only once in a term.',
    },
    solution: moves('timer n1, timer n2, n1>n3, n3>n1, crash n3, restart n3, n2>n3, n3>n2'),
    remember: 'A node forgot its vote at a restart, and voted again. So one term got two leaders.',
  },
  {
    without: withoutReadCheck,
    solution: moves(
      'timer n1, n1>n2, n2>n1, timer n2, n2>n3, n3>n2, write n2',
      'n2>n3, n3>n2, n2>n3, n3>n2, read n1',
    ),
    remember: 'A leader that was replaced served a read without asking a majority.',
  },
  {
    without: {
      fault: 'spreads-its-whole-commit',
      rule: 'A follower commits only as far as its log is known to match the leader’s.',
    },
    solution: moves(
      'timer n1, n1>n2, n2>n1, timer n2, n2>n3, n3>n2, n2>n3, n3>n2, heartbeat n2, n2>n1#3',
    ),
    remember:
      'A follower took the leader’s commit index, although its own log had another entry there.',
  },
  {
    without: {
      fault: 'counts-older-terms',
      rule: 'A leader counts copies only for entries of its own term.',
    },
    solution: moves(
      'timer n1, n1>n2, n2>n1, timer n2, n2>n3, n3>n2, n1>n3#2, n3>n1, timer n1, n1>n3#2, n3>n1',
      'n1>n3#2, n3>n1, n1>n3#2, n3>n1, n1>n2#3, timer n2, n2>n3#2, n3>n2',
    ),
    remember:
      'A leader committed an entry of an old term by its copies. A node without that entry could still win.',
  },
];
