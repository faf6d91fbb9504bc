import {
  all,
  committedOn,
  follows,
  happened,
  isGone,
  isWaiting,
  leads,
  logsAgree,
  not,
  storedOn,
  succeeded,
} from '../../scripts/conditions.js';
import {
  commit,
  fastUntil,
  founded,
  halfway,
  heal,
  paperCluster,
  split,
  timers,
  wait,
  write,
} from '../../scripts/moves.js';
import { atEntry, atNode, type Lesson, right, t, writer } from '../lesson.js';

export const anEntryIsRemoved: Lesson = {
  id: 'an-entry-is-removed',
  title: t('An entry that is not committed', 'Ein Eintrag, der nicht committet ist'),
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'values', 'logs'],
  steps: [
    {
      moves: [founded, split('n1'), timers({ n2: 520, n3: 880 }), halfway],
      goal: leads('n1', 2),
      seen: t(
        'n1 is cut off from the others, and has not noticed yet. It still accepts writes.',
        'n1 ist von den anderen abgeschnitten und hat es noch nicht bemerkt. Er nimmt noch Schreibzugriffe an.',
      ),
      pointers: [atNode('n1', t('cut off', 'abgeschnitten'), 'bad')],
    },
    {
      button: t('Write “red” at n1', '„red“ bei n1 schreiben'),
      moves: [write('n1', 'red'), wait(20)],
      goal: all(storedOn('red', 'n1'), isWaiting('red')),
      seen: t(
        'n1 stores “red”, but its messages are lost. The client waits.',
        'n1 speichert „red“, aber seine Nachrichten gehen verloren. Der Client wartet.',
      ),
      pointers: atEntry(['n1'], 3, t('only on n1', 'nur auf n1')),
      clients: [writer('n1', 'red', 'waiting')],
    },
    {
      button: t('Write “blue” on the other side', '„blue“ auf der anderen Seite schreiben'),
      moves: [fastUntil(leads('n2', 3)), commit('n2', 'blue')],
      goal: all(storedOn('red', 'n1'), committedOn('blue', 'n2', 'n3')),
      seen: t(
        'n2 was elected and has committed “blue”. Now the logs disagree about entry 3.',
        'n2 wurde gewählt und hat „blue“ committet. Jetzt widersprechen sich die Logs bei Eintrag 3.',
      ),
      pointers: [
        ...atEntry(['n1'], 3, t('conflict', 'Konflikt'), 'bad'),
        ...atEntry(['n2', 'n3'], 3),
      ],
      clients: [writer('n2', 'blue', 'done')],
    },
    {
      question: t(
        'The network is repaired. What happens to “red”?',
        'Das Netz wird repariert. Was geschieht mit „red“?',
      ),
      answers: [
        t('It follows “blue”', 'Es folgt auf „blue“'),
        right(t('It is removed', 'Es wird entfernt')),
      ],
      moves: [heal, fastUntil(follows('n1', 'n2'))],
      goal: all(
        happened({ type: 'log-truncated', node: 'n1', from: 3 }),
        isGone('red'),
        logsAgree,
        not(succeeded('red')),
      ),
      seen: t(
        'n1 removes its entries from the conflict on, and takes those of the leader.',
        'n1 entfernt seine Einträge ab dem Konflikt und übernimmt die des Leaders.',
      ),
      pointers: atEntry(['n1'], 3, t('“red” was overwritten', '„red“ wurde überschrieben'), 'bad'),
    },
  ],
  remember: t(
    'An entry that is not committed may be lost. That breaks no promise: its client was never told of a success.',
    'Ein Eintrag, der nicht committet ist, kann verloren gehen. Das bricht keine Zusage: Seinem Client wurde nie Erfolg gemeldet.',
  ),
  source: { paper: '§5.3' },
};
