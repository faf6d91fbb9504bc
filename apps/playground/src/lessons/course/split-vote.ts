import { all, campaigns, is, isDown, leads, noLeader, refused } from '../../scripts/conditions.js';
import {
  crash,
  fastUntil,
  bootstrapped,
  halfway,
  paperCluster,
  timers,
  until,
  wait,
} from '../../scripts/moves.js';
import { atNode, atTimer, type Lesson } from '../lesson.js';

const votedForItself = '“no, I voted for myself”';

export const splitVote: Lesson = {
  id: 'split-vote',
  title: 'Split vote',
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'timers', 'votes'],
  steps: [
    {
      moves: [bootstrapped, crash('n1'), timers({ n2: 640, n3: 644 }), wait(400)],
      goal: all(isDown('n1'), noLeader),
      seen: 'The leader has crashed. By bad luck, the timers of n2 and n3 will expire almost together.',
      pointers: [atTimer('n2', 'almost equal'), atTimer('n3')],
    },
    {
      question: 'Which node wins term 3?',
      answers: ['n2', 'n3', 'Neither'],
      right: 'Neither',
      moves: [
        fastUntil(campaigns('n2', 3), campaigns('n3', 3)),
        timers({ n2: 912, n3: 563 }),
        until(refused('n2', 'n3', 'already-voted'), refused('n3', 'n2', 'already-voted')),
        wait(8),
      ],
      goal: all(is('n2', { term: 3, votedFor: 'n2' }), is('n3', { term: 3, votedFor: 'n3' })),
      seen: 'Each voted for itself before the request of the other arrived. So both replies, the hollow messages, say no. This is a *split vote*: term 3 has no leader. Both have started a new random timer. A red ✕ is a lost message.',
      pointers: [atNode('n2', votedForItself, 'bad'), atNode('n3', votedForItself, 'bad')],
    },
    {
      question: 'Look at the timers. Which node wins term 4?',
      answers: ['n2', 'n3', 'Neither'],
      right: 'n3',
      moves: [wait(30), fastUntil(campaigns('n3', 4)), until(leads('n3', 4)), halfway],
      goal: all(leads('n3', 4), is('n2', { votedFor: 'n3' })),
      seen: 'This time n3 was far ahead. In the new term n2 had a new vote, and gave it to n3.',
      pointers: [atNode('n3', 'shorter timer: elected', 'good')],
    },
  ],
  remember:
    'With equal timers, split votes could repeat for ever. Random timers make them rare, and end them soon.',
  source: { paper: '§5.2' },
};
