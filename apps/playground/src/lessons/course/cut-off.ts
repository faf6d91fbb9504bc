import { all, campaigns, happened, is, isQuiet, leads, not } from '../../scripts/conditions.js';
import {
  fastUntil,
  bootstrapped,
  heal,
  paperCluster,
  split,
  timers,
  until,
  wait,
} from '../../scripts/moves.js';
import { atNode, type Lesson, no, yes } from '../lesson.js';

export const cutOff: Lesson = {
  id: 'cut-off',
  title: 'Network partition',
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'votes'],
  steps: [
    {
      moves: [
        bootstrapped,
        split('n1'),
        timers({ n2: 520, n3: 880 }),
        until(not(isQuiet)),
        wait(20),
      ],
      goal: leads('n1', 2),
      seen: 'All nodes run, but the network has just broken: no message passes between n1 and the others. This is a *partition*.',
      pointers: [atNode('n1', 'its heartbeats are lost', 'bad')],
    },
    {
      question: 'Can n2 be elected while n1 still acts as the leader?',
      answers: [yes, no],
      right: yes,
      moves: [fastUntil(campaigns('n2', 3))],
      goal: all(leads('n1', 2), leads('n2', 3), is('n2', { commitIndex: 3 })),
      seen: 'There are two leaders, but of different terms. Only n2 reaches a majority, so only n2 can commit.',
      pointers: [
        atNode('n1', 'term 2: reaches 1 of 3', 'bad'),
        atNode('n2', 'term 3: reaches 2 of 3', 'good'),
      ],
    },
    {
      question: 'The network is repaired. Which node stays the leader?',
      answers: ['n1', 'n2', 'Both'],
      right: 'n2',
      moves: [heal],
      goal: all(
        happened({ type: 'stepped-down', node: 'n1', reason: 'higher-term' }),
        leads('n2', 3),
      ),
      seen: 'Every message carries the term of its sender. n1 sees term 3, and becomes a follower immediately.',
      pointers: [atNode('n1', 'sees term 3: steps down')],
    },
  ],
  remember: 'At most one side of a partition has a majority. Afterwards, the higher term wins.',
  source: { paper: '§5.1, §5.2' },
};
