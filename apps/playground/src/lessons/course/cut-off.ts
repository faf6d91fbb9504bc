import { all, campaigns, happened, is, isQuiet, leads, not } from '../../scripts/conditions.js';
import {
  fastUntil,
  founded,
  heal,
  paperCluster,
  split,
  timers,
  until,
  wait,
} from '../../scripts/moves.js';
import { atNode, type Lesson, no, right, t, yes } from '../lesson.js';

export const cutOff: Lesson = {
  id: 'cut-off',
  title: t('A leader that is cut off', 'Ein abgeschnittener Leader'),
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'votes'],
  steps: [
    {
      moves: [founded, split('n1'), timers({ n2: 520, n3: 880 }), until(not(isQuiet)), wait(20)],
      goal: leads('n1', 2),
      seen: t(
        'All nodes run, but the network has just broken: no message passes between n1 and the others. This is a *partition*.',
        'Alle Knoten laufen, aber das Netz ist gerade gerissen: Zwischen n1 und den anderen kommt keine Nachricht durch. Das ist eine *Partition*.',
      ),
      pointers: [
        atNode('n1', t('its heartbeats are lost', 'seine Heartbeats gehen verloren'), 'bad'),
      ],
    },
    {
      question: t(
        'Can n2 be elected while n1 still acts as the leader?',
        'Kann n2 gewählt werden, während n1 noch als Leader auftritt?',
      ),
      answers: [right(yes), no],
      moves: [fastUntil(campaigns('n2', 3))],
      goal: all(leads('n1', 2), leads('n2', 3), is('n2', { commitIndex: 3 })),
      seen: t(
        'There are two leaders, but of different terms. Only n2 reaches a majority, so only n2 can commit.',
        'Es gibt zwei Leader, aber in verschiedenen Terms. Nur n2 erreicht eine Mehrheit, also kann nur n2 committen.',
      ),
      pointers: [
        atNode('n1', t('term 2: reaches 1 of 3', 'Term 2: erreicht 1 von 3'), 'bad'),
        atNode('n2', t('term 3: reaches 2 of 3', 'Term 3: erreicht 2 von 3'), 'good'),
      ],
    },
    {
      question: t(
        'The network is repaired. Which node stays the leader?',
        'Das Netz wird repariert. Welcher Knoten bleibt Leader?',
      ),
      answers: [t('n1', 'n1'), right(t('n2', 'n2')), t('Both', 'Beide')],
      moves: [heal],
      goal: all(
        happened({ type: 'stepped-down', node: 'n1', reason: 'higher-term' }),
        leads('n2', 3),
      ),
      seen: t(
        'Every message carries the term of its sender. n1 sees term 3, and becomes a follower at once.',
        'Jede Nachricht enthält den Term ihres Absenders. n1 sieht Term 3 und wird sofort Follower.',
      ),
      pointers: [atNode('n1', t('sees term 3: steps down', 'sieht Term 3: tritt zurück'))],
    },
  ],
  remember: t(
    'At most one side of a partition has a majority. Afterwards, the higher term wins.',
    'Höchstens eine Seite einer Partition hat eine Mehrheit. Danach setzt sich der höhere Term durch.',
  ),
  source: { paper: '§5.1, §5.2' },
};
