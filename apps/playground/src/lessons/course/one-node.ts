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
  founded,
  halfway,
  paperCluster,
  timers,
  until,
} from '../../scripts/moves.js';
import { atNode, type Lesson, no, reader, right, t, writer, yes } from '../lesson.js';

const read = (node: string) => call('read', node, 'GET /kv/colour');

const threeNodes: Lesson = {
  id: 'three-nodes',
  title: t('Three nodes keep one value', 'Drei Knoten, ein Wert'),
  setup: paperCluster(3),
  shows: ['values'],
  steps: [
    {
      moves: [founded],
      goal: leads('n1', 2),
      seen: t(
        'Now three nodes each keep a copy. Together they are a *cluster*. One of them, with the crown, is the *leader*: every write goes through it.',
        'Jetzt halten drei Knoten je eine Kopie. Zusammen sind sie ein *Cluster*. Einer von ihnen, mit der Krone, ist der *Leader*: Jedes Schreiben geht über ihn.',
      ),
      pointers: [atNode('n1', t('leader', 'Leader'))],
    },
    {
      button: t('Write “red”', '„red“ schreiben'),
      moves: [commit('n1', 'red'), fastUntil(logsAgree, isQuiet)],
      goal: hasValue('red', 'n1', 'n2', 'n3'),
      seen: t(
        'The leader has passed the write on. All three nodes have the same value.',
        'Der Leader hat den Wert weitergegeben. Alle drei Knoten haben denselben.',
      ),
      pointers: [],
      clients: [writer('n1', 'red', 'done')],
    },
    {
      question: t(
        'n1 crashes again. Can the client still read “red”?',
        'n1 stürzt wieder ab. Kann der Client „red“ noch lesen?',
      ),
      answers: [right(yes), no],
      moves: [
        crash('n1'),
        timers({ n2: 520, n3: 880 }),
        fastUntil(leads('n2', 3), logsAgree),
        read('n2'),
        fastUntil(succeeded('read')),
      ],
      goal: all(isDown('n1'), succeeded('read', 'red'), hasValue('red', 'n2', 'n3')),
      seen: t(
        'The other two have chosen a new leader, n2. It answers the client.',
        'Die anderen beiden haben einen neuen Leader gewählt, n2. Er antwortet dem Client.',
      ),
      pointers: [atNode('n2', t('new leader', 'neuer Leader'), 'good')],
      clients: [reader('n2', 'red')],
    },
  ],
  remember: t(
    'Copies help only if they agree, even when nodes crash and messages get lost. *Raft* is a set of rules that ensures this. The next lessons show them one by one.',
    'Kopien helfen nur, wenn sie übereinstimmen, auch wenn Knoten abstürzen und Nachrichten verloren gehen. Dafür sorgen die Regeln von *Raft*. Die nächsten Lektionen zeigen sie einzeln.',
  ),
  source: { paper: '§2' },
};

export const oneNode: Lesson = {
  id: 'one-node',
  title: t('One node is not enough', 'Ein Knoten reicht nicht'),
  setup: paperCluster(1),
  shows: ['values'],
  steps: [
    {
      moves: [until(leads('n1', 2), logsAgree), commit('n1', 'red')],
      goal: hasValue('red', 'n1'),
      seen: t(
        'A program, the *client*, stores a colour on another computer, the *node* n1. It has just written “red”.',
        'Ein Programm, der *Client*, speichert eine Farbe auf einem anderen Computer, dem *Knoten* n1. Es hat gerade „red“ geschrieben.',
      ),
      pointers: [],
      clients: [writer('n1', 'red', 'done')],
    },
    {
      question: t(
        'n1 crashes. Can the client still read the colour?',
        'n1 stürzt ab. Kann der Client die Farbe noch lesen?',
      ),
      answers: [yes, right(no)],
      moves: [crash('n1'), read('n1'), halfway],
      goal: all(isDown('n1'), failed('read')),
      seen: t(
        'The only copy is on n1. The client must wait until n1 is repaired. If its disk is broken, “red” is lost.',
        'Die einzige Kopie liegt auf n1. Der Client muss warten, bis n1 repariert ist. Ist dessen Platte defekt, ist „red“ verloren.',
      ),
      pointers: [atNode('n1', t('crashed', 'abgestürzt'), 'bad')],
      clients: [reader('n1', null)],
    },
  ],
  remember: t(
    'Every computer fails some day. A service that must keep working needs its data on several of them.',
    'Jeder Computer fällt irgendwann aus. Ein Dienst, der weiterlaufen soll, braucht seine Daten auf mehreren.',
  ),
  source: { paper: '§2' },
  sequel: threeNodes,
};
