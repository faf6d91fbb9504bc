import { all, is, isWaiting, leads, logsAgree, not, succeeded } from '../../scripts/conditions.js';
import {
  call,
  crash,
  fastUntil,
  bootstrapped,
  paperCluster,
  timers,
  until,
} from '../../scripts/moves.js';
import { atEntry, type Lesson, results } from '../lesson.js';

const increment = (node: string) =>
  call(`at ${node}`, node, 'POST /txn', {
    body: '{"then": [{"type": "increment", "key": "visits"}]}',
    headers: { 'idempotency-key': 'visit-7' },
  });

const client = (node: string) => ({
  node,
  request: 'add 1, id visit-7',
  call: `at ${node}`,
});

export const repeatedWrite: Lesson = {
  id: 'repeated-write',
  title: 'Client sessions and retries',
  setup: paperCluster(3),
  shows: ['roles', 'values', 'logs'],
  steps: [
    {
      moves: [bootstrapped, increment('n1')],
      goal: all(is('n2', { durableIndex: 3 }), is('n3', { durableIndex: 3 }), isWaiting('at n1')),
      seen: 'A client adds 1 to a new counter. It has given its request a unique id. All nodes store the entry, but n1 has not replied yet.',
      pointers: atEntry(['n1', 'n2', 'n3'], 3, 'id visit-7'),
      clients: [{ ...client('n1'), ...results.waiting }],
    },
    {
      button: 'Crash n1',
      moves: [crash('n1'), timers({ n2: 540, n3: 870 }), fastUntil(leads('n2', 3))],
      goal: all(is('n2', { commitIndex: 4 }), logsAgree, not(succeeded('at n1'))),
      seen: 'The new leader has applied the entry. The client cannot know that, so it sends the same request again.',
      pointers: atEntry(['n2'], 3, 'counter = 1'),
      clients: [{ ...client('n1'), ...results.unanswered }],
    },
    {
      question: 'What is the counter after that?',
      answers: ['0', '1', '2'],
      right: '1',
      moves: [
        increment('n2'),
        until(succeeded('at n2', '"value":1')),
        call('read', 'n2', 'GET /kv/visits'),
      ],
      goal: all(succeeded('read', '1'), is('n2', { commitIndex: 5 })),
      seen: 'The request is in the log twice. The nodes recognise its id, skip the second entry, and return the first result.',
      pointers: [...atEntry(['n2'], 3), ...atEntry(['n2'], 5, 'same id: skipped', 'good')],
      clients: [{ ...client('n2'), result: 'counter = 1', tone: 'good' }],
    },
  ],
  remember:
    'Without an id, a repeated write would be applied twice. In Quorate, the id is an *idempotency key* or a number in a session.',
  source: { paper: '§8', thesis: '§6.3' },
};
