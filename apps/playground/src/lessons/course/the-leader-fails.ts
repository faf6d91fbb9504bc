import {
  all,
  campaigns,
  committedOn,
  is,
  isDown,
  isUncommitted,
  leads,
  storedOn,
} from '../../scripts/conditions.js';
import {
  commit,
  crash,
  fastUntil,
  bootstrapped,
  halfway,
  paperCluster,
  timers,
  until,
} from '../../scripts/moves.js';
import { atEntry, type Lesson, writer } from '../lesson.js';

export const theLeaderFails: Lesson = {
  id: 'the-leader-fails',
  title: 'Failover after a write',
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'values', 'logs'],
  steps: [
    {
      moves: [bootstrapped, commit('n1', 'red')],
      goal: all(storedOn('red', 'n1', 'n2', 'n3'), committedOn('red', 'n1')),
      seen: 'n1 has just committed “red” and replied to the client. The followers store the entry, but do not know yet that it is committed.',
      pointers: atEntry(['n1'], 3, 'only n1 knows: committed'),
      clients: [writer('n1', 'red', 'done')],
    },
    {
      question: 'n1 crashes now. What does the next leader do with “red”?',
      answers: ['It removes it', 'It keeps it'],
      right: 'It keeps it',
      moves: [
        crash('n1'),
        timers({ n2: 560, n3: 870 }),
        fastUntil(campaigns('n2', 3)),
        until(leads('n2', 3)),
        halfway,
      ],
      goal: all(
        isDown('n1'),
        storedOn('red', 'n2', 'n3'),
        isUncommitted('red'),
        is('n2', { lastIndex: 4, commitIndex: 2 }),
      ),
      seen: 'A leader never removes entries from its own log. n2 cannot tell whether “red” is committed, and appends a no-op of its own term.',
      pointers: atEntry(['n2'], 3, 'kept by the new leader'),
    },
    {
      question: 'n3 acknowledges the no-op. What does n2 mark as committed?',
      answers: ['Both entries', 'Only the no-op'],
      right: 'Both entries',
      moves: [],
      goal: all(committedOn('red', 'n2'), is('n2', { commitIndex: 4 })),
      seen: 'Committing an entry commits all entries before it: the commit index of n2 goes from 2 to 4. Now n2 knows that “red” is safe.',
      pointers: [
        ...atEntry(['n2'], 3, undefined, 'good'),
        ...atEntry(['n2'], 4, 'both committed', 'good'),
      ],
    },
  ],
  remember: 'An acknowledged write survives its leader.',
  source: { paper: '§5.3, §8' },
};
