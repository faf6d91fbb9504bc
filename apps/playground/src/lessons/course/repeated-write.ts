import { all, is, isWaiting, leads, logsAgree, not, succeeded } from '../../scripts/conditions.js';
import {
  call,
  crash,
  fastUntil,
  founded,
  paperCluster,
  timers,
  until,
} from '../../scripts/moves.js';
import { atEntry, type Lesson, results, right, t } from '../lesson.js';

const increment = (node: string) =>
  call(`at ${node}`, node, 'POST /txn', {
    body: '{"then": [{"type": "increment", "key": "visits"}]}',
    headers: { 'idempotency-key': 'visit-7' },
  });

const client = (node: string) => ({
  node,
  request: t('add 1, id visit-7', '1 addieren, ID visit-7'),
  call: `at ${node}`,
});

export const repeatedWrite: Lesson = {
  id: 'repeated-write',
  title: t('A write that is sent twice', 'Zweimal gesendet'),
  setup: paperCluster(3),
  shows: ['roles', 'values', 'logs'],
  steps: [
    {
      moves: [founded, increment('n1')],
      goal: all(is('n2', { durableIndex: 3 }), is('n3', { durableIndex: 3 }), isWaiting('at n1')),
      seen: t(
        'A client adds 1 to a new counter. It has given its request a unique id. All nodes store the entry, but n1 has not answered yet.',
        'Ein Client addiert 1 zu einem neuen Zähler. Er hat seiner Anfrage eine eindeutige ID gegeben. Alle Knoten speichern den Eintrag, aber n1 hat noch nicht geantwortet.',
      ),
      pointers: atEntry(['n1', 'n2', 'n3'], 3, t('id visit-7', 'ID visit-7')),
      clients: [{ ...client('n1'), ...results.waiting }],
    },
    {
      button: t('Crash n1', 'n1 abstürzen lassen'),
      moves: [crash('n1'), timers({ n2: 540, n3: 870 }), fastUntil(leads('n2', 3))],
      goal: all(is('n2', { commitIndex: 4 }), logsAgree, not(succeeded('at n1'))),
      seen: t(
        'The new leader has applied the entry. The client cannot know that, so it sends the same request again.',
        'Der neue Leader hat den Eintrag angewendet. Der Client kann das nicht wissen und sendet dieselbe Anfrage noch einmal.',
      ),
      pointers: atEntry(['n2'], 3, t('counter = 1', 'Zähler = 1')),
      clients: [{ ...client('n1'), ...results.unanswered }],
    },
    {
      question: t('What is the counter after that?', 'Wo steht der Zähler danach?'),
      answers: [right(t('1', '1')), t('2', '2')],
      moves: [
        increment('n2'),
        until(succeeded('at n2', '"value":1')),
        call('read', 'n2', 'GET /kv/visits'),
      ],
      goal: all(succeeded('read', '1'), is('n2', { commitIndex: 5 })),
      seen: t(
        'The request is in the log twice. The nodes recognise its id, skip the second entry, and return the first result.',
        'Die Anfrage steht zweimal im Log. Die Knoten erkennen ihre ID, überspringen den zweiten Eintrag und liefern das erste Ergebnis.',
      ),
      pointers: [
        ...atEntry(['n2'], 3),
        ...atEntry(['n2'], 5, t('same id: skipped', 'gleiche ID: übersprungen'), 'good'),
      ],
      clients: [{ ...client('n2'), result: t('counter = 1', 'Zähler = 1'), tone: 'good' }],
    },
  ],
  remember: t(
    'Without an id, a repeated write would be applied twice. In Quorate, the id is an *idempotency key* or a number in a session.',
    'Ohne ID würde ein wiederholtes Schreiben zweimal angewendet. In Quorate ist die ID ein *Idempotency-Key* oder eine Nummer in einer Session.',
  ),
  source: { paper: '§8', thesis: '§6.3' },
};
