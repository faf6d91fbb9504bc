import { all, follows, is, leads } from '../../scripts/conditions.js';
import {
  fastUntil,
  bootstrapped,
  heal,
  paperCluster,
  split,
  timers,
  wait,
} from '../../scripts/moves.js';
import { atNode, atTimer, type Lesson, no, yes } from '../lesson.js';

export const preVote: Lesson = {
  id: 'pre-vote',
  title: 'PreVote',
  setup: paperCluster(3, { elections: { preVote: true } }),
  shows: ['roles', 'terms', 'timers', 'votes'],
  steps: [
    {
      moves: [bootstrapped, split('n3'), timers({ n3: 520 }), wait(300)],
      goal: all(leads('n1', 2), is('n3', { role: 'follower' })),
      seen: 'n3 is cut off, so its timer will expire again and again. This lesson adds a rule: before an election, a node asks the others whether they would vote for it. That is a *pre-vote*.',
      pointers: [atTimer('n3', 'hears no heartbeat')],
    },
    {
      question: 'n3 is in term 2. What is its term after two timeouts?',
      answers: ['Term 2', 'Term 3', 'Term 4'],
      right: 'Term 2',
      moves: [
        fastUntil(
          ({ eventsOfStep }) =>
            eventsOfStep.filter(({ type }) => type === 'election-timeout').length === 2,
        ),
        wait(20),
      ],
      goal: is('n3', { role: 'pre-candidate', term: 2 }),
      seen: 'No majority says yes, so n3 starts no election and keeps its term.',
      pointers: [atNode('n3', 'only asks: still term 2', 'good')],
    },
    {
      question: 'The network is repaired. Must n1 step down?',
      answers: [yes, no],
      right: no,
      moves: [heal],
      goal: all(leads('n1', 2), follows('n3', 'n1')),
      seen: 'n3 hears a heartbeat of its own term, and follows n1 again. Without pre-votes, n3 would have returned with a higher term, and made n1 step down.',
      pointers: [atNode('n1', 'still leads term 2', 'good')],
    },
  ],
  remember:
    'With pre-vote, a node that returns does not disturb a working leader. Quorate uses it by default; the other lessons switch it off.',
  source: { thesis: '§9.6' },
};
