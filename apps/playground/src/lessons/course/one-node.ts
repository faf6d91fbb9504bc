import {
  all,
  failed,
  hasValue,
  isDown,
  isQuiet,
  leads,
  logsAgree,
  succeeded,
} from '../../scripts/conditions.js';
import {
  call,
  commit,
  crash,
  fastUntil,
  bootstrapped,
  halfway,
  paperCluster,
  timers,
  until,
} from '../../scripts/moves.js';
import { atNode, type Lesson, reader, writer } from '../lesson.js';

const read = (node: string) => call('read', node, 'GET /kv/colour');

const threeNodes: Lesson = {
  id: 'three-nodes',
  title: 'Replication: three nodes',
  setup: paperCluster(3),
  shows: ['values'],
  steps: [
    {
      moves: [bootstrapped],
      goal: leads('n1', 2),
      seen: 'Now three nodes each keep a copy. Together they are a *cluster*. One of them, with the crown, is the *leader*: every write goes through it.',
      pointers: [atNode('n1', 'leader')],
    },
    {
      button: 'Write “red”',
      moves: [commit('n1', 'red'), fastUntil(logsAgree, isQuiet)],
      goal: hasValue('red', 'n1', 'n2', 'n3'),
      seen: 'The leader has passed the write on. All three nodes have the same value.',
      pointers: [],
      clients: [writer('n1', 'red', 'done')],
    },
    {
      question: 'n1 crashes again. What does a read get now?',
      answers: ['No response', '“red”', 'An empty value'],
      right: '“red”',
      moves: [
        crash('n1'),
        timers({ n2: 520, n3: 880 }),
        fastUntil(leads('n2', 3), logsAgree),
        read('n2'),
        fastUntil(succeeded('read')),
      ],
      goal: all(isDown('n1'), succeeded('read', 'red'), hasValue('red', 'n2', 'n3')),
      seen: 'The other two have chosen a new leader, n2. It serves the client.',
      pointers: [atNode('n2', 'new leader', 'good')],
      clients: [reader('n2', 'red')],
    },
  ],
  remember:
    'Copies help only if they agree, even when nodes crash and messages get lost. *Raft* is a set of rules that ensures this. The next lessons show them one by one.',
  source: { paper: '§2' },
};

export const oneNode: Lesson = {
  id: 'one-node',
  title: 'Single point of failure',
  setup: paperCluster(1),
  shows: ['values'],
  steps: [
    {
      moves: [until(leads('n1', 2), logsAgree), commit('n1', 'red')],
      goal: hasValue('red', 'n1'),
      seen: 'A program, the *client*, stores a colour on another computer, the *node* n1. It has just written “red”.',
      pointers: [],
      clients: [writer('n1', 'red', 'done')],
    },
    {
      question: 'n1 crashes. What does a read get?',
      answers: ['“red”', 'No response', 'An empty value'],
      right: 'No response',
      moves: [crash('n1'), read('n1'), halfway],
      goal: all(isDown('n1'), failed('read')),
      seen: 'The only copy is on n1. The client must wait until n1 is repaired. If its disk is broken, “red” is lost.',
      pointers: [atNode('n1', 'crashed', 'bad')],
      clients: [reader('n1', null)],
    },
  ],
  remember:
    'Every computer fails some day. A service that must keep working needs its data on several of them.',
  source: { paper: '§2' },
  sequel: threeNodes,
};
