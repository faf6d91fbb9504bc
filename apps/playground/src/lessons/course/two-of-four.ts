import { all, campaigns, happened, leads, noLeader } from '../../scripts/conditions.js';
import {
  fastUntil,
  bootstrapped,
  halfway,
  heal,
  paperCluster,
  split,
  timers,
  until,
} from '../../scripts/moves.js';
import { atNode, type Lesson } from '../lesson.js';

const hasTwoVotes = (node: string) =>
  happened({ type: 'vote-received', node, tally: 2, votesNeeded: 3 });

const twoVotes = '2 votes, needs 3';

export const twoOfFour: Lesson = {
  id: 'two-of-four',
  title: 'Majority in a cluster of four',
  setup: paperCluster(4),
  shows: ['roles', 'terms', 'votes'],
  steps: [
    {
      moves: [
        bootstrapped,
        split('n1', 'n2'),
        timers({ n1: 990, n2: 560, n3: 680, n4: 950 }),
        halfway,
      ],
      goal: leads('n1', 2),
      seen: 'This cluster has four nodes. Its network has just broken in the middle.',
      pointers: [atNode('n1', 'reaches only n2')],
    },
    {
      question: 'Which side will have a leader if this lasts?',
      answers: ['Both', 'Neither', 'That of n1'],
      right: 'Neither',
      moves: [fastUntil(campaigns('n2', 3))],
      goal: all(noLeader, hasTwoVotes('n2'), hasTwoVotes('n3')),
      seen: 'n1 has stepped down, and each candidate gets two votes. The quorum of four is three. If half were enough, both sides could commit different entries.',
      pointers: [atNode('n2', twoVotes, 'bad'), atNode('n3', twoVotes, 'bad')],
    },
    {
      button: 'Repair the network',
      moves: [heal, fastUntil(campaigns('n3', 5)), until(leads('n3', 5)), halfway],
      goal: happened({ type: 'election-won', node: 'n3', tally: 3 }),
      seen: 'In its next election, n3 wins with the third vote. It does not wait for the fourth.',
      pointers: [atNode('n3', '3 votes were enough', 'good')],
    },
  ],
  remember:
    'Four nodes tolerate one failure, just like three. Five tolerate two. So most clusters have an odd size.',
  source: { paper: '§5.1, §5.2' },
};
