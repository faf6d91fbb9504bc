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
  founded,
  halfway,
  paperCluster,
  split,
  timers,
  until,
} from '../../scripts/moves.js';
import { atEntry, atNode, type Lesson, reader, results, right, t } from '../lesson.js';

export const staleRead: Lesson = {
  id: 'stale-read',
  title: t('A stale read', 'Einen veralteten Wert lesen'),
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'values', 'logs'],
  steps: [
    {
      moves: [
        founded,
        commit('n1', 'red'),
        until(logsAgree, isQuiet),
        split('n1'),
        timers({ n2: 510, n3: 880 }),
        until(leads('n2', 3)),
        commit('n2', 'blue'),
      ],
      goal: all(leads('n1', 2), storedOn('blue', 'n2', 'n3')),
      seen: t(
        'n1 is cut off, and still acts as the leader. Meanwhile n2 was elected, and has changed the colour from “red” to “blue”.',
        'n1 ist abgeschnitten und tritt noch als Leader auf. Inzwischen wurde n2 gewählt und hat die Farbe von „red“ zu „blue“ geändert.',
      ),
      pointers: atEntry(['n2'], 5, t('committed', 'committet'), 'good'),
    },
    {
      question: t(
        'n1 answers a read from its own data. What does the client get?',
        'n1 beantwortet ein Lesen aus seinen eigenen Daten. Was bekommt der Client?',
      ),
      answers: [right(t('“red”', '„red“')), t('“blue”', '„blue“'), t('An error', 'Einen Fehler')],
      moves: [call('local', 'n1', 'GET /kv/colour?consistency=local'), halfway],
      goal: all(leads('n1', 2), succeeded('blue'), succeeded('local', 'red')),
      seen: t(
        'This is a *stale read*. For a *linearizable* read, a leader first sends heartbeats, and waits until a majority confirms that it still leads.',
        'Dieser Wert ist *veraltet*. Für ein *linearisierbares* Lesen sendet ein Leader zuerst Heartbeats und wartet, bis eine Mehrheit bestätigt, dass er noch führt.',
      ),
      pointers: [
        ...atEntry(['n1'], 3, t('stale', 'veraltet'), 'bad'),
        ...atEntry(['n2'], 5, t('current', 'aktuell'), 'good'),
      ],
      clients: [
        {
          node: 'n1',
          request: t('local read', 'lokal lesen'),
          result: t('“red”', '„red“'),
          tone: 'bad',
        },
      ],
    },
    {
      question: t(
        'Both leaders get a linearizable read. Which one answers?',
        'Beide Leader sollen linearisierbar lesen. Welcher antwortet?',
      ),
      answers: [t('n1', 'n1'), right(t('n2', 'n2')), t('Both', 'Beide')],
      moves: [call('at n1', 'n1', 'GET /kv/colour'), call('at n2', 'n2', 'GET /kv/colour')],
      goal: all(leads('n1', 2), isWaiting('at n1'), succeeded('at n2', 'blue')),
      seen: t(
        'n3 confirms n2, which answers “blue”. No node confirms n1, so it does not return its old value.',
        'n3 bestätigt n2, und der antwortet „blue“. Kein Knoten bestätigt n1, also gibt er seinen alten Wert nicht heraus.',
      ),
      pointers: [
        atNode('n1', t('not confirmed', 'nicht bestätigt')),
        atNode('n2', t('confirmed', 'bestätigt'), 'good'),
      ],
      clients: [
        { name: 'A', node: 'n1', request: t('read', 'lesen'), call: 'at n1', ...results.waiting },
        { name: 'B', ...reader('n2', 'blue', 'at n2') },
      ],
    },
  ],
  remember: t(
    'A leader may have been replaced without knowing it, so even a read needs a majority. Quorate reads this way by default.',
    'Ein Leader kann abgelöst sein, ohne es zu wissen. Deshalb braucht selbst das Lesen eine Mehrheit. Quorate liest standardmäßig so.',
  ),
  source: { paper: '§8', thesis: '§6.4' },
};
