import { all, campaigns, is, isDown, leads, noLeader, refused } from '../../scripts/conditions.js';
import {
  crash,
  fastUntil,
  founded,
  halfway,
  paperCluster,
  timers,
  until,
  wait,
} from '../../scripts/moves.js';
import { atNode, atTimer, type Lesson, right, t } from '../lesson.js';

const votedForItself = t('“no, I voted for myself”', '„Nein, ich habe mich gewählt“');

export const splitVote: Lesson = {
  id: 'split-vote',
  title: t('A split vote', 'Geteilte Stimmen'),
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'timers', 'votes'],
  steps: [
    {
      moves: [founded, crash('n1'), timers({ n2: 640, n3: 644 }), wait(400)],
      goal: all(isDown('n1'), noLeader),
      seen: t(
        'The leader has crashed. By bad luck, the timers of n2 and n3 will run out almost together.',
        'Der Leader ist abgestürzt. Durch Pech laufen die Timer von n2 und n3 fast gleichzeitig ab.',
      ),
      pointers: [atTimer('n2', t('almost equal', 'fast gleich')), atTimer('n3')],
    },
    {
      question: t('Which node wins term 3?', 'Welcher Knoten gewinnt Term 3?'),
      answers: [t('n2', 'n2'), t('n3', 'n3'), right(t('Neither', 'Keiner'))],
      moves: [
        fastUntil(campaigns('n2', 3), campaigns('n3', 3)),
        timers({ n2: 912, n3: 563 }),
        until(refused('n2', 'n3', 'already-voted'), refused('n3', 'n2', 'already-voted')),
        wait(8),
      ],
      goal: all(is('n2', { term: 3, votedFor: 'n2' }), is('n3', { term: 3, votedFor: 'n3' })),
      seen: t(
        'Each voted for itself before the request of the other arrived. This is a *split vote*: term 3 has no leader. Both have started a new random timer.',
        'Jeder hat für sich gestimmt, bevor die Anfrage des anderen ankam. Das ist ein *Split Vote*: Term 3 hat keinen Leader. Beide haben einen neuen zufälligen Timer gestartet.',
      ),
      pointers: [atNode('n2', votedForItself, 'bad'), atNode('n3', votedForItself, 'bad')],
    },
    {
      question: t(
        'Look at the timers. Which node wins term 4?',
        'Sehen Sie auf die Timer. Wer gewinnt Term 4?',
      ),
      answers: [t('n2', 'n2'), right(t('n3', 'n3')), t('Neither', 'Keiner')],
      moves: [wait(30), fastUntil(campaigns('n3', 4)), until(leads('n3', 4)), halfway],
      goal: all(leads('n3', 4), is('n2', { votedFor: 'n3' })),
      seen: t(
        'This time n3 was far ahead. In the new term n2 had a new vote, and gave it to n3.',
        'Diesmal war n3 weit voraus. Im neuen Term hatte n2 eine neue Stimme und gab sie n3.',
      ),
      pointers: [atNode('n3', t('shorter timer: elected', 'kürzerer Timer: gewählt'), 'good')],
    },
  ],
  remember: t(
    'With equal timers, split votes could repeat for ever. Random timers make them rare, and end them soon.',
    'Mit gleichen Timern könnten sich Split Votes endlos wiederholen. Zufällige Timer machen sie selten und beenden sie bald.',
  ),
  source: { paper: '§5.2' },
};
