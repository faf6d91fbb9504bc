import { all, is, isQuiet, logsAgree, not, succeeded } from '../../scripts/conditions.js';
import {
  call,
  founded,
  halfway,
  loseEntriesTo,
  paperCluster,
  startNode,
  until,
  wait,
} from '../../scripts/moves.js';
import type { Condition } from '../../scripts/scripted-simulation.js';
import { atEntry, atNode, type Lesson, no, right, t, yes } from '../lesson.js';

const addLearners = [
  { type: 'add', id: 'n4', address: 'localhost:9003', learner: true },
  { type: 'add', id: 'n5', address: 'localhost:9004', learner: true },
];

const replace = [
  { type: 'promote', id: 'n4' },
  { type: 'promote', id: 'n5' },
  { type: 'remove', id: 'n2' },
  { type: 'remove', id: 'n3' },
];

const change = (changes: object[]) =>
  call('change', 'n1', 'POST /members/changes', { body: { changes } });

const isJoint: Condition = (cluster) => Boolean(cluster.status('n1')?.configuration.outgoing);

function confirmed(id: string, index: number): Condition {
  return (cluster) => cluster.status('n1')?.peers.find((peer) => peer.id === id)?.match === index;
}

export const replaceTwoNodes: Lesson = {
  id: 'replace-two-nodes',
  title: t('Replace two of three nodes at once', 'Zwei von drei Knoten zugleich ersetzen'),
  setup: paperCluster(3),
  shows: ['roles', 'logs'],
  steps: [
    {
      moves: [founded, startNode, startNode, wait(100), change(addLearners)],
      goal: all(succeeded('change'), logsAgree, isQuiet),
      seen: t(
        'n4 and n5 are *learners*: they get the log, but have no vote. They will replace n2 and n3. With a direct switch, n2 and n3 could elect one leader, and n4 and n5 another.',
        'n4 und n5 sind *Learner*: Sie bekommen das Log, haben aber keine Stimme. Sie sollen n2 und n3 ersetzen. Bei einem direkten Wechsel könnten n2 und n3 einen Leader wählen, n4 und n5 einen anderen.',
      ),
      pointers: [
        atNode('n4', t('will replace n2', 'soll n2 ersetzen')),
        atNode('n5', t('will replace n3', 'soll n3 ersetzen')),
      ],
    },
    {
      button: t('Replace n2 and n3', 'n2 und n3 ersetzen'),
      moves: [change(replace), until(isJoint), halfway],
      goal: all(isJoint, is('n1', { lastIndex: 4, commitIndex: 3 })),
      seen: t(
        'So n1 first appends an entry that names both groups: the old voters and the new ones. This state is called *joint consensus*.',
        'Deshalb hängt n1 zuerst einen Eintrag an, der beide Gruppen nennt: die alten Voter und die neuen. Dieser Zustand heißt *Joint Consensus*.',
      ),
      pointers: atEntry(['n1'], 4),
    },
    {
      question: t(
        'Only n4 and n5 receive it. Do three of five copies commit it?',
        'Nur n4 und n5 erhalten ihn. Ist er mit drei von fünf Kopien committet?',
      ),
      answers: [yes, right(no)],
      moves: [loseEntriesTo('n2', 'n3')],
      goal: all(
        isJoint,
        confirmed('n4', 4),
        confirmed('n5', 4),
        is('n1', { commitIndex: 3 }),
        is('n2', { lastIndex: 3 }),
        is('n3', { lastIndex: 3 }),
      ),
      seen: t(
        'It needs a majority of each group. All new voters have it, but of the old voters only n1.',
        'Er braucht eine Mehrheit in jeder Gruppe. Alle neuen Voter haben ihn, von den alten aber nur n1.',
      ),
      pointers: atEntry(['n1', 'n4', 'n5'], 4, t('not committed', 'nicht committet'), 'bad'),
    },
    {
      button: t('Let it reach n2', 'Zu n2 durchlassen'),
      moves: [loseEntriesTo('n3')],
      goal: all(isJoint, is('n2', { durableIndex: 4 }), is('n3', { lastIndex: 3 })),
      seen: t(
        'Now two of the three old voters have it too. As soon as n1 hears that, it appends an entry with only the new voters.',
        'Jetzt haben ihn auch zwei der drei alten Voter. Sobald n1 das erfährt, hängt er einen Eintrag nur mit den neuen Votern an.',
      ),
      pointers: atEntry(
        ['n1', 'n2', 'n4', 'n5'],
        4,
        t('both majorities', 'beide Mehrheiten'),
        'good',
      ),
    },
    {
      question: t(
        'Does that second entry need n2 or n3?',
        'Braucht dieser zweite Eintrag n2 oder n3?',
      ),
      answers: [yes, right(no)],
      moves: [loseEntriesTo('n2', 'n3')],
      goal: all(
        not(isJoint),
        is('n1', { commitIndex: 5 }),
        is('n2', { lastIndex: 4 }),
        is('n3', { lastIndex: 3 }),
      ),
      seen: t(
        'The new voters commit it alone. n2 and n3 can be switched off.',
        'Die neuen Voter committen ihn allein. n2 und n3 können abgeschaltet werden.',
      ),
      pointers: atEntry(['n5', 'n4', 'n1'], 5, t('only new voters', 'nur neue Voter'), 'good'),
    },
  ],
  remember: t(
    'In joint consensus, each election and each commit needs both majorities. So the two groups can never decide separately.',
    'Im Joint Consensus brauchen jede Wahl und jeder Commit beide Mehrheiten. So können die zwei Gruppen nie getrennt entscheiden.',
  ),
  source: { paper: '§6' },
};
