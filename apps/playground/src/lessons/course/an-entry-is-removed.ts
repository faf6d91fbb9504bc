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
  bootstrapped,
  halfway,
  heal,
  paperCluster,
  split,
  timers,
  wait,
  write,
} from '../../scripts/moves.js';
import { atEntry, atNode, type Lesson, writer } from '../lesson.js';

export const anEntryIsRemoved: Lesson = {
  id: 'an-entry-is-removed',
  title: 'Log conflict',
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'values', 'logs'],
  steps: [
    {
      moves: [bootstrapped, split('n1'), timers({ n2: 520, n3: 880 }), halfway],
      goal: leads('n1', 2),
      seen: 'n1 is cut off from the others, and has not noticed yet. It still accepts writes.',
      pointers: [atNode('n1', 'cut off', 'bad')],
    },
    {
      button: 'Write “red” at n1',
      moves: [write('n1', 'red'), wait(20)],
      goal: all(storedOn('red', 'n1'), isWaiting('red')),
      seen: 'n1 stores “red”, but its messages are lost. The client waits.',
      pointers: atEntry(['n1'], 3, 'only on n1'),
      clients: [writer('n1', 'red', 'waiting')],
    },
    {
      button: 'Write “blue” on the other side',
      moves: [fastUntil(leads('n2', 3)), commit('n2', 'blue')],
      goal: all(storedOn('red', 'n1'), committedOn('blue', 'n2', 'n3')),
      seen: 'n2 was elected and has committed “blue”. Now the logs disagree about entry 3.',
      pointers: [...atEntry(['n1'], 3, 'conflict', 'bad'), ...atEntry(['n2', 'n3'], 3)],
      clients: [writer('n2', 'blue', 'done')],
    },
    {
      question: 'The network is repaired. What happens to “red”?',
      answers: ['It follows “blue”', 'It is removed', 'It wins'],
      right: 'It is removed',
      moves: [heal, fastUntil(follows('n1', 'n2'))],
      goal: all(
        happened({ type: 'log-truncated', node: 'n1', from: 3 }),
        isGone('red'),
        logsAgree,
        not(succeeded('red')),
      ),
      seen: 'n1 removes its entries from the conflict on, and takes those of the leader.',
      pointers: atEntry(['n1'], 3, '“red” was overwritten', 'bad'),
    },
  ],
  remember:
    'An entry that is not committed may be lost. That breaks no promise: its client was never told of a success.',
  source: { paper: '§5.3' },
};
