import { everything, isLeader, leadersOf, moves, n1Leads, type Puzzle } from './puzzle.js';

/** Puzzles that are in no list, but in links that students may have submitted. Each lists how it differs from its successor. */
export const retiredPuzzles: readonly (Partial<Puzzle> & { id: string; successor: string })[] = [
  {
    id: 'two-leaders',
    successor: 'old-and-new-leader',
    actions: ['timer', 'heartbeat'],
    goal: 'Have two nodes believe at the same time that they lead.',
    isWon: (cluster) => leadersOf(cluster).length > 1,
    solution: moves('timer n2, n2>n3, n3>n2'),
  },
  {
    id: 'both-commit',
    successor: 'old-and-new-leader',
    title: 'Can both commit?',
    opening: [...n1Leads, ...moves('timer n2, drop n2>n1, all, all, drop n2>n1, all, all')],
    actions: ['heartbeat', 'write'],
    situation:
      'n1 believes that it leads term 2, but n2 has won term 3. Find out whether both can commit. Write at n1 first: only a leader takes a write.',
    goal: 'Send a write to each leader, and deliver until a write is acknowledged and a leader steps down.',
    isWon: (cluster) =>
      cluster.clients.writes.some(({ node }) => node === 'n1') &&
      cluster.clients.confirmed.length > 0 &&
      !isLeader('n1')(cluster),
    hints: [
      'Each leader needs one more copy, and n3 can give it.',
      'Deliver each entry to n3, and each reply back. If n1 has stepped down before its write, undo.',
    ],
    solution: moves('write n1, write n2, n1>n3, n2>n3, n3>n1, n3>n2'),
  },
  {
    id: 'two-of-five-down',
    successor: 'the-last-copy',
    title: 'Two of five are down',
    opening: [...n1Leads, ...moves('crash n1, crash n2')],
    actions: ['timer', 'heartbeat', 'write'],
    situation: 'The leader n1 and its follower n2 have crashed, and stay down.',
    goal: 'Get a write acknowledged while two of the five nodes are down.',
    isWon: ({ clients }) => clients.confirmed.length > 0,
    hints: [
      'Only a leader takes a write. So elect one first.',
      'A majority of five is three, so each step needs all nodes that run. “Deliver all” saves clicks.',
    ],
    solution: moves(
      'timer n3, n3>n4, n3>n5, n4>n3, n5>n3, write n3',
      'n3>n4, n3>n5, n4>n3, n5>n3, n3>n4, n3>n5, n4>n3, n5>n3',
    ),
    remember: 'Five nodes survive two failures. Then each vote and each copy is needed.',
  },
  {
    id: 'elect-the-straggler',
    successor: 'catch-up-and-win',
    actions: ['timer', 'heartbeat'],
    hints: [
      'n2 votes only for a log that is at least as new as its own. Who can give n3 such a log?',
      'Elect n2, and let it repair the log of n3. A leader gives no vote, so n2 must then step down: n3 can reply to its heartbeat with a higher term.',
    ],
    solution: moves(
      'timer n2, n2>n3, n3>n2, n2>n3, n3>n2, n2>n3',
      'timer n3, heartbeat n2, n2>n3, n3>n2#3, n3>n2#2, n2>n3',
    ),
  },
  {
    id: 'lose-a-write',
    successor: 'lose-a-write-unnoticed',
    goal: 'Lose a write: its client gets an acknowledgement, but a new leader deletes its entry.',
    isWon: ({ clients }) => clients.confirmed.some((value) => clients.overwritten.includes(value)),
  },
  {
    id: 'read-an-old-value',
    successor: 'read-at-the-old-leader',
    goal: 'Get a new value acknowledged, and then read an older one.',
    isWon: ({ clients }) => clients.hasReadOldValue,
  },
  {
    id: 'the-missing-rule',
    successor: 'find-the-rule',
    variants: undefined,
    batchSize: undefined,
    actions: everything,
    situation:
      'These nodes lack one rule. Do they compare logs before a vote? Count only granted votes? Keep a vote across a restart? Step down when a reply has a higher term? Test them.',
    goal: 'Find the missing rule, and use it to get two leaders of one term, or to lose a committed entry.',
    hints: [
      'The nodes do nothing wrong as long as none of them crashes.',
      'Let two candidates ask for votes in the same term. What does the voter know after a restart?',
    ],
  },
];
