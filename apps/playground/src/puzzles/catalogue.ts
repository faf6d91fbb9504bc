import { missingRules, withoutReadCheck } from './missing-rules.js';
import { everything, isLeader, leadersOf, moves, n1Leads, type Puzzle } from './puzzle.js';
import { successors } from './retired-puzzles.js';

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
      'You are the network and the clock: nothing happens until you make a move. Use the buttons, or click a node or a message in the diagram.',
    goal: 'Make n3 the leader.',
    isWon: isLeader('n3'),
    hints: [
      'A follower becomes a candidate when its election timer expires.',
      'n3 votes for itself, so it needs one more vote. Deliver a request, and then its reply.',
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
    goal: 'Get a write acknowledged that n3 has not stored.',
    isWon: ({ clients }) => clients.confirmed.some((value) => !clients.isStoredOn('n3', value)),
    hints: [
      'The leader acknowledges a write when it knows that a majority stores the entry.',
      'Deliver the entry to n2 only, and then the reply from n2.',
    ],
    solution: moves('write n1, n1>n2, n2>n1'),
    remember: 'A leader waits for a majority, not for all. So one slow node delays no write.',
  },
  {
    id: 'split-the-vote',
    title: 'Split vote',
    lesson: 'split-vote',
    nodes: 4,
    opening: [],
    actions: ['timer', 'heartbeat'],
    situation: 'Four nodes have no leader. A candidate needs three votes.',
    goal: 'Split the vote: in one term, two nodes vote for one candidate, and two for another.',
    isWon: (cluster) => {
      const votes = cluster.machines.flatMap(({ id }) => cluster.status(id) ?? []);
      return votes.every(
        ({ term, votedFor }) =>
          term === votes[0]?.term &&
          votedFor !== null &&
          votes.filter((other) => other.votedFor === votedFor).length === 2,
      );
    },
    hints: [
      'Let two timers expire before you deliver anything. Then both candidates are in the same term.',
      'Each candidate has its own vote. Let each of the other two nodes hear a different candidate first.',
    ],
    solution: moves('timer n1, timer n2, n1>n3, n2>n4'),
    remember:
      'A node votes once in a term, so this term gets no leader. Random timeouts make a second tie unlikely.',
  },
  {
    id: 'old-and-new-leader',
    title: 'Two leaders',
    lesson: 'cut-off',
    nodes: 3,
    opening: n1Leads,
    actions: ['timer', 'heartbeat', 'write'],
    situation: 'n1 leads term 2.',
    goal: 'Get a write acknowledged by a new leader, while n1 still leads term 2 and has a write that waits.',
    isWon: (cluster) =>
      cluster.status('n1')?.term === 2 &&
      cluster.clients.writes.some(({ node, state }) => node === 'n1' && state === 'waiting') &&
      cluster.clients.writes.some(({ node, state }) => node !== 'n1' && state === 'confirmed'),
    hints: [
      'A leader steps down only when a message shows it that it was replaced.',
      'n2 and n3 are a majority. They can elect a leader and commit without n1.',
    ],
    solution: moves('timer n2, n2>n3, n3>n2, write n1, write n2, n2>n3, n3>n2, n2>n3, n3>n2'),
    remember:
      'Raft allows two leaders, but never in the same term. The old leader can commit no new write: each majority has a node that voted in a later term, and that node rejects it.',
  },
  {
    id: 'the-last-copy',
    title: 'The last copy',
    lesson: 'the-leader-fails',
    nodes: 5,
    opening: n1Leads,
    actions: ['timer', 'heartbeat', 'write', 'crash'],
    situation: 'n1 leads five nodes. A node that crashes stays down.',
    goal: 'Have n1 acknowledge a write. End with three running nodes, of which only a new leader stores that write.',
    isWon: (cluster) => {
      const running = cluster.machines.filter(({ isUp }) => isUp).map(({ id }) => id);
      const newLeaders = leadersOf(cluster).filter((id) => id !== 'n1');
      return cluster.clients.writes.some(({ node, state, value = '' }) => {
        if (running.length !== 3 || node !== 'n1' || state !== 'confirmed') return false;
        const holders = running.filter((id) => cluster.clients.isStoredOn(id, value));
        return holders.length === 1 && holders.every((id) => newLeaders.includes(id));
      });
    },
    hints: [
      'How few copies does n1 need before it acknowledges the write?',
      'Deliver the entry to two followers only. When it is acknowledged, crash n1 and one of them, and elect the other.',
    ],
    solution: moves(
      'write n1, n1>n2, n1>n3, n2>n1, n3>n1, crash n1, crash n2',
      'timer n3, n3>n4, n3>n5, n4>n3, n5>n3',
    ),
    remember:
      'At least three of five nodes store an acknowledged write, so two crashes always leave a copy.',
  },
  {
    id: 'catch-up-and-win',
    title: 'A candidate that is behind',
    lesson: 'why-nothing-is-lost',
    nodes: 3,
    opening: [...n1Leads, ...moves('write n1, n1>n2, n2>n1, crash n1')],
    actions: ['timer', 'crash', 'restart'],
    situation:
      '“red” is committed, but has not reached n3. n1 has crashed, and stays down. A node gives no vote while it leads.',
    goal: 'Make n3 the leader.',
    isWon: isLeader('n3'),
    hints: [
      'n2 votes only for a log that is at least as new as its own. Who can give n3 such a log?',
      'Elect n2, and let it repair the log of n3. After a crash and a restart, n2 is a follower again, and can vote.',
    ],
    solution: moves(
      'timer n2, n2>n3, n3>n2, n2>n3, n3>n2, n2>n3',
      'crash n2, restart n2, timer n3, n3>n2, n2>n3',
    ),
    remember: 'n3 could win only after it had “red”. Each leader has all committed entries.',
  },
  {
    id: 'lose-a-write-unnoticed',
    title: 'Lose an acknowledged write',
    lesson: 'an-entry-is-removed',
    nodes: 3,
    without: {
      fault: 'votes-for-any-log',
      rule: 'A node rejects a candidate whose log is older than its own.',
    },
    opening: n1Leads,
    actions: everything,
    situation: 'n1 leads. One rule is disabled: these nodes vote without comparing logs.',
    goal: 'Lose an acknowledged write: a new leader deletes a copy before the old leader reaches a new term.',
    isWon: ({ clients }) => clients.hasLostWriteUnnoticed,
    hints: [
      'A write is acknowledged with two copies. The third node need not have it.',
      'Elect the node that lacks the write, and deliver its first entry to the follower that has the write.',
    ],
    solution: moves('write n1, n1>n2, n2>n1, timer n3, n3>n2, n2>n3, n3>n2'),
    remember: 'A leader forces its log on the others. So only a complete log may win an election.',
  },
  {
    id: 'read-at-the-old-leader',
    title: 'Stale read',
    lesson: 'stale-read',
    nodes: 3,
    without: withoutReadCheck,
    opening: [...n1Leads, ...moves('write n1, all, all')],
    actions: [...everything, 'read'],
    situation:
      'n1 leads, and the value is “red”. One rule is disabled: a leader serves a read without asking the others.',
    goal: 'Get a value acknowledged by a new leader, and then read an older one at the old leader.',
    isWon: ({ clients }) => clients.hasReadAtOldLeader,
    hints: [
      'A leader that was replaced, and does not know it, still serves reads.',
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
    batchSize: 1,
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
      'Copies alone do not commit an entry of an old term. That is why n1 never acknowledged this write.',
  },
  {
    id: 'find-the-rule',
    title: 'Which rule is missing?',
    lesson: 'stale-read',
    nodes: 3,
    batchSize: 1,
    opening: [],
    actions: [...everything, 'read'],
    situation:
      'These nodes lack one of four rules, and your link decides which. Do they keep a vote across a restart? Ask a majority before a read? Commit only entries that match the leader’s log? Count copies only for entries of the leader’s term? Test them.',
    goal: 'Use the missing rule: get two leaders of one term, a leader that lacks a committed entry, or a read at an old leader that misses a new leader’s write.',
    isWon: ({ violations, clients }) => violations.length > 0 || clients.hasReadAtOldLeader,
    hints: [
      'Two tests are short. Restart a node that has voted, and click it to see its vote. Read at a leader, and see whether it sends messages.',
      'For the other two, leave an entry on its leader alone, and elect another node. Does a heartbeat commit that entry? Does a second copy, in a later term?',
    ],
    ...missingRules[0],
    variants: missingRules,
  },
];

/** The puzzle of the list that an id belongs to: also the id of a variant, or of a retired puzzle. */
export function listedPuzzle(id: string): Puzzle | undefined {
  const listedId = successors.get(id) ?? id.split('.')[0];
  return puzzles.find((puzzle) => puzzle.id === listedId);
}

export function findPuzzle(id: string): Puzzle | undefined {
  const listed = listedPuzzle(id);
  if (listed === undefined || !id.includes('.')) return listed;
  const variant = listed.variants?.[Number(id.split('.')[1]) % listed.variants.length];
  return variant && { ...listed, ...variant, id };
}

/** The id under which a puzzle is opened. For a puzzle with variants, that draws one. */
export function drawId({ id, variants }: Puzzle): string {
  return variants && !id.includes('.') ? `${id}.${Math.floor(Math.random() * 10_000)}` : id;
}
