import { is } from '../scripts/conditions.js';
import { moves, type Puzzle, type PuzzleCluster } from './puzzle.js';

/** n1 leads term 2, and each node knows that its no-op is committed. */
const n1Leads = moves('timer n1, all, all, all, all, heartbeat n1, all, all');

const everything = ['timer', 'heartbeat', 'write', 'crash', 'restart'] as const;

const isLeader = (id: string) => is(id, { role: 'leader' });

const statusesOf = (cluster: PuzzleCluster) =>
  cluster.machines.flatMap(({ id }) => cluster.status(id) ?? []);

/** In the order of their difficulty. */
export const puzzles: readonly Puzzle[] = [
  {
    id: 'make-n3-leader',
    title: 'Pick the leader',
    lesson: 'elect-a-leader',
    nodes: 3,
    opening: [],
    actions: ['timer', 'heartbeat'],
    situation:
      'You are the network and the clock: nothing happens until you make a move. Use the buttons, or click a node or a message in the picture.',
    goal: 'Make n3 the leader.',
    isWon: isLeader('n3'),
    hints: [
      'A follower becomes a candidate when its election timer runs out.',
      'n3 votes for itself, so it needs one more vote. Deliver a request, and then its answer.',
    ],
    solution: moves('timer n3, n3>n1, n1>n3'),
    remember: 'Two of three votes are enough. The third node need not even hear of the election.',
  },
  {
    id: 'commit-without-n3',
    title: 'Leave one out',
    lesson: 'commit-a-write',
    nodes: 3,
    opening: n1Leads,
    actions: ['heartbeat', 'write'],
    situation: 'n1 leads. A client can send it a write.',
    goal: 'Get a write confirmed that n3 has not stored.',
    isWon: ({ clients }) => clients.confirmed.some((value) => !clients.isStoredOn('n3', value)),
    hints: [
      'The leader confirms a write when it knows that a majority stores the entry.',
      'Deliver the entry to n2 only, and then the answer of n2.',
    ],
    solution: moves('write n1, n1>n2, n2>n1'),
    remember: 'A leader waits for a majority, not for all. So one slow node delays no write.',
  },
  {
    id: 'split-the-vote',
    title: 'A tie',
    lesson: 'split-vote',
    nodes: 4,
    opening: [],
    actions: ['timer', 'heartbeat'],
    situation: 'Four nodes have no leader. A candidate needs three votes.',
    goal: 'Split the vote: in one term, two nodes vote for one candidate, and two for another.',
    isWon: (cluster) => {
      const votes = statusesOf(cluster);
      return votes.every(
        ({ term, votedFor }) =>
          term === votes[0]?.term &&
          votedFor !== null &&
          votes.filter((other) => other.votedFor === votedFor).length === 2,
      );
    },
    hints: [
      'Let two timers run out before you deliver anything. Then both candidates are in the same term.',
      'Each candidate has its own vote. Let each of the other two nodes hear a different candidate first.',
    ],
    solution: moves('timer n1, timer n2, n1>n3, n2>n4'),
    remember:
      'A node votes once in a term, so this term gets no leader. Random timeouts make a second tie unlikely.',
  },
  {
    id: 'two-leaders',
    title: 'Two leaders',
    lesson: 'cut-off',
    nodes: 3,
    opening: n1Leads,
    actions: ['timer', 'heartbeat'],
    situation: 'n1 leads term 2.',
    goal: 'Have two nodes believe at the same time that they lead.',
    isWon: (cluster) => statusesOf(cluster).filter(({ role }) => role === 'leader').length > 1,
    hints: [
      'A leader steps down only when a message shows it that it was replaced.',
      'n2 and n3 are a majority. They can hold an election without n1.',
    ],
    solution: moves('timer n2, n2>n3, n3>n2'),
    remember: 'Raft allows two leaders, but never in the same term. Can both of them commit?',
  },
  {
    id: 'both-commit',
    title: 'Can both commit?',
    lesson: 'cut-off',
    nodes: 3,
    opening: [...n1Leads, ...moves('timer n2, drop n2>n1, all, all, drop n2>n1, all, all')],
    actions: ['heartbeat', 'write'],
    situation:
      'n1 believes that it leads term 2, but n2 has won term 3. Find out whether both can commit. Write at n1 first: only a leader takes a write.',
    goal: 'Send a write to each leader, and deliver until a write is confirmed and a leader steps down.',
    isWon: (cluster) =>
      cluster.clients.writes.some(({ node }) => node === 'n1') &&
      cluster.clients.confirmed.length > 0 &&
      !isLeader('n1')(cluster),
    hints: [
      'Each leader needs one more copy, and n3 can give it.',
      'Deliver each entry to n3, and each answer back. If n1 has stepped down before its write, undo.',
    ],
    solution: moves('write n1, write n2, n1>n3, n2>n3, n3>n1, n3>n2'),
    remember:
      'No order of moves lets both commit. Each majority has a node that voted in term 3, and that node refuses the old leader.',
  },
  {
    id: 'two-of-five-down',
    title: 'Two of five are down',
    lesson: 'the-leader-fails',
    nodes: 5,
    opening: [...n1Leads, ...moves('crash n1, crash n2')],
    actions: ['timer', 'heartbeat', 'write'],
    situation: 'The leader n1 and its follower n2 have crashed, and stay down.',
    goal: 'Get a write confirmed while two of the five nodes are down.',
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
    title: 'A candidate that is behind',
    lesson: 'why-nothing-is-lost',
    nodes: 3,
    opening: [...n1Leads, ...moves('write n1, n1>n2, n2>n1, crash n1')],
    actions: ['timer', 'heartbeat'],
    situation: '“red” is committed, but has not reached n3. n1 has crashed, and stays down.',
    goal: 'Make n3 the leader.',
    isWon: isLeader('n3'),
    hints: [
      'n2 votes only for a log that is at least as new as its own. Who can give n3 such a log?',
      'Elect n2, and let it repair the log of n3. A leader gives no vote, so n2 must then step down: n3 can answer its heartbeat with a higher term.',
    ],
    solution: moves(
      'timer n2, n2>n3, n3>n2, n2>n3, n3>n2, n2>n3',
      'timer n3, heartbeat n2, n2>n3, n3>n2#3, n3>n2#2, n2>n3',
    ),
    remember: 'n3 could win only after it had “red”. Each leader has all committed entries.',
  },
  {
    id: 'lose-a-write',
    title: 'Lose a confirmed write',
    lesson: 'why-nothing-is-lost',
    nodes: 3,
    without: {
      fault: 'votes-for-any-log',
      rule: 'A node refuses a candidate whose log is older than its own.',
    },
    opening: n1Leads,
    actions: everything,
    situation: 'n1 leads. One rule is switched off: these nodes vote without comparing logs.',
    goal: 'Lose a write: its client gets a confirmation, but a new leader deletes its entry.',
    isWon: ({ clients }) => clients.confirmed.some((value) => clients.overwritten.includes(value)),
    hints: [
      'A write is confirmed with two copies. The third node need not have it.',
      'Elect the node that lacks the write, and deliver its first entry to a node that has the write.',
    ],
    solution: moves('write n1, n1>n2, n2>n1, timer n3, n3>n2, n2>n3, n3>n2'),
    remember: 'A leader forces its log on the others. So only a complete log may win an election.',
  },
  {
    id: 'read-an-old-value',
    title: 'Read an old value',
    lesson: 'stale-read',
    nodes: 3,
    without: {
      fault: 'reads-without-proof',
      rule: 'A leader answers a read only after a majority has confirmed that it still leads.',
    },
    opening: [...n1Leads, ...moves('write n1, all, all')],
    actions: [...everything, 'read'],
    situation:
      'n1 leads, and the value is “red”. One rule is switched off: a leader answers a read without asking the others.',
    goal: 'Get a new value confirmed, and then read an older one.',
    isWon: ({ clients }) => clients.hasReadOldValue,
    hints: [
      'A leader that was replaced, and does not know it, still answers reads.',
      'Let n2 and n3 elect a leader and commit a write. Deliver nothing to n1, and then read there.',
    ],
    solution: moves('timer n2, n2>n3, n3>n2, write n2, n2>n3, n3>n2, n2>n3, n3>n2, read n1'),
    remember:
      'A leader cannot know by itself that it still leads. So even a read needs a majority.',
  },
  {
    id: 'figure-8',
    title: 'A majority is not enough (figure 8)',
    lesson: 'an-entry-of-an-old-term',
    nodes: 3,
    sendsSingleEntries: true,
    opening: n1Leads,
    actions: everything,
    situation: 'n1 leads. All rules are on, and each message carries at most one entry.',
    goal: 'Get a write onto a majority of the logs, and still have a new leader delete its entry.',
    isWon: ({ clients }) => clients.overwritten.length > 0,
    hints: [
      'Votes compare the term of the last entry. Keep the write on n1 alone, while n3 wins a term and stores its no-op at the same index.',
      'Then elect n1 again, and let it copy the write to n2, but not its own no-op. Now n2 still votes for n3.',
    ],
    solution: moves(
      'write n1, timer n3, n3>n2, n2>n3, n1>n2, n2>n1',
      'timer n1, n1>n2, n2>n1, n1>n2, n2>n1, n1>n2',
      'n1>n3#3, timer n3, n3>n2#2, n2>n3, n3>n2#2, n2>n3, n3>n2#2',
    ),
    remember:
      'Copies alone do not commit an entry of an old term. That is why n1 never confirmed this write.',
  },
  {
    id: 'the-missing-rule',
    title: 'Which rule is missing?',
    lesson: 'an-entry-of-an-old-term',
    nodes: 3,
    without: {
      fault: 'forgets-its-vote',
      rule: 'A node keeps its vote on disk, so that it votes only once in a term.',
    },
    opening: [],
    actions: everything,
    situation:
      'These nodes lack one rule. Do they compare logs before a vote? Count only granted votes? Keep a vote across a restart? Step down when an answer has a higher term? Test them.',
    goal: 'Find the missing rule, and use it to get two leaders of one term, or to lose a committed entry.',
    isWon: ({ violations }) => violations.length > 0,
    hints: [
      'The nodes do nothing wrong as long as none of them crashes.',
      'Let two candidates ask for votes in the same term. What does the voter know after a restart?',
    ],
    solution: moves('timer n1, timer n2, n1>n3, n3>n1, crash n3, restart n3, n2>n3, n3>n2'),
    remember: 'A node forgot its vote at a restart, and voted again. So one term got two leaders.',
  },
];

export function findPuzzle(id: string): Puzzle | undefined {
  return puzzles.find((puzzle) => puzzle.id === id);
}
