import { all, is, isQuiet, logsAgree, not, succeeded } from '../../scripts/conditions.js';
import {
  call,
  bootstrapped,
  halfway,
  loseEntriesTo,
  paperCluster,
  startNode,
  until,
  wait,
} from '../../scripts/moves.js';
import type { Condition } from '../../scripts/scripted-simulation.js';
import { atEntry, atNode, type Lesson, no, yes } from '../lesson.js';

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
  title: 'Joint consensus',
  setup: paperCluster(3),
  shows: ['roles', 'logs'],
  steps: [
    {
      moves: [bootstrapped, startNode, startNode, wait(100), change(addLearners)],
      goal: all(succeeded('change'), logsAgree, isQuiet),
      seen: 'n4 and n5 are *learners*: they get the log, but have no vote. They will replace n2 and n3. With a direct switch, n2 and n3 could elect one leader, and n4 and n5 another.',
      pointers: [atNode('n4', 'will replace n2'), atNode('n5', 'will replace n3')],
    },
    {
      button: 'Replace n2 and n3',
      moves: [change(replace), until(isJoint), halfway],
      goal: all(isJoint, is('n1', { lastIndex: 5, commitIndex: 4 })),
      seen: 'A no-op checks that enough nodes can store entries. Then n1 appends an entry that names the old and the new voters. This state is called *joint consensus*.',
      pointers: atEntry(['n1'], 5),
    },
    {
      question: 'Only n4 and n5 receive it. Do three of five copies commit it?',
      answers: [yes, no],
      right: no,
      moves: [loseEntriesTo('n2', 'n3')],
      goal: all(
        isJoint,
        confirmed('n4', 5),
        confirmed('n5', 5),
        is('n1', { commitIndex: 4 }),
        is('n2', { lastIndex: 4 }),
        is('n3', { lastIndex: 4 }),
      ),
      seen: 'It needs a majority of each group. All new voters have it, but of the old voters only n1.',
      pointers: atEntry(['n1', 'n4', 'n5'], 5, 'not committed', 'bad'),
    },
    {
      button: 'Let it reach n2',
      moves: [loseEntriesTo('n3')],
      goal: all(isJoint, is('n2', { durableIndex: 5 }), is('n3', { lastIndex: 4 })),
      seen: 'Now two of the three old voters have it too. When n1 hears that, the entry is committed. n1 then appends a second entry, which ends the joint consensus.',
      pointers: atEntry(['n1', 'n2', 'n4', 'n5'], 5, 'both majorities', 'good'),
    },
    {
      question: 'Which majority does the second entry need?',
      answers: ['The old one', 'The new one', 'Both'],
      right: 'The new one',
      moves: [loseEntriesTo('n2', 'n3')],
      goal: all(
        not(isJoint),
        is('n1', { commitIndex: 6 }),
        is('n2', { lastIndex: 5 }),
        is('n3', { lastIndex: 4 }),
      ),
      seen: 'It names only the new voters, and counts as soon as it is in the log. So the new voters commit it alone. n2 and n3 can be shut down.',
      pointers: atEntry(['n5', 'n4', 'n1'], 6, 'only new voters', 'good'),
    },
  ],
  remember:
    'In joint consensus, each election and each commit needs both majorities. So the two groups can never decide separately.',
  source: { paper: '§6' },
};
