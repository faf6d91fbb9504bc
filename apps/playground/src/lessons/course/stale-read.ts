import {
  all,
  isQuiet,
  isWaiting,
  leads,
  logsAgree,
  storedOn,
  succeeded,
} from '../../scripts/conditions.js';
import {
  call,
  commit,
  bootstrapped,
  halfway,
  paperCluster,
  split,
  timers,
  until,
} from '../../scripts/moves.js';
import { atEntry, atNode, type Lesson, reader, results } from '../lesson.js';

export const staleRead: Lesson = {
  id: 'stale-read',
  title: 'Read consistency in a partition',
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'values', 'logs'],
  steps: [
    {
      moves: [
        bootstrapped,
        commit('n1', 'red'),
        until(logsAgree, isQuiet),
        split('n1'),
        timers({ n2: 510, n3: 880 }),
        until(leads('n2', 3)),
        commit('n2', 'blue'),
      ],
      goal: all(leads('n1', 2), storedOn('blue', 'n2', 'n3')),
      seen: 'n1 is cut off, and still acts as the leader. Meanwhile n2 was elected, and has changed the colour from “red” to “blue”.',
      pointers: atEntry(['n2'], 5, 'committed', 'good'),
    },
    {
      question: 'n1 serves a read from its own data. What does the client get?',
      answers: ['“red”', '“blue”', 'An error'],
      right: '“red”',
      moves: [call('local', 'n1', 'GET /kv/colour?consistency=local'), halfway],
      goal: all(leads('n1', 2), succeeded('blue'), succeeded('local', 'red')),
      seen: 'This is a *stale read*. For a *linearizable* read, a leader first sends heartbeats, and waits until a majority confirms that it still leads.',
      pointers: [...atEntry(['n1'], 3, 'stale', 'bad'), ...atEntry(['n2'], 5, 'current', 'good')],
      clients: [{ node: 'n1', request: 'local read', result: '“red”', tone: 'bad' }],
    },
    {
      question: 'Both leaders get a linearizable read. Which one responds?',
      answers: ['n1', 'n2', 'Both'],
      right: 'n2',
      moves: [call('at n1', 'n1', 'GET /kv/colour'), call('at n2', 'n2', 'GET /kv/colour')],
      goal: all(leads('n1', 2), isWaiting('at n1'), succeeded('at n2', 'blue')),
      seen: 'n3 confirms n2, which returns “blue”. No node confirms n1, so it does not return its old value.',
      pointers: [atNode('n1', 'not confirmed'), atNode('n2', 'confirmed', 'good')],
      clients: [
        { name: 'A', node: 'n1', request: 'read', call: 'at n1', ...results.waiting },
        { name: 'B', ...reader('n2', 'blue', 'at n2') },
      ],
    },
  ],
  remember:
    'A leader may have been replaced without knowing it, so even a read needs a majority. Quorate reads this way by default.',
  source: { paper: '§8', thesis: '§6.4' },
};
