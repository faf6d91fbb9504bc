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
  founded,
  halfway,
  paperCluster,
  timers,
  until,
} from '../../scripts/moves.js';
import { atEntry, type Lesson, right, t, writer } from '../lesson.js';

export const theLeaderFails: Lesson = {
  id: 'the-leader-fails',
  title: t('The leader fails after a write', 'Der Leader fällt nach dem Schreiben aus'),
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'values', 'logs'],
  steps: [
    {
      moves: [founded, commit('n1', 'red')],
      goal: all(storedOn('red', 'n1', 'n2', 'n3'), committedOn('red', 'n1')),
      seen: t(
        'n1 has just committed “red” and answered the client. The followers store the entry, but do not know yet that it is committed.',
        'n1 hat „red“ gerade committet und dem Client geantwortet. Die Follower speichern den Eintrag, wissen aber noch nicht, dass er committet ist.',
      ),
      pointers: atEntry(['n1'], 3, t('only n1 knows: committed', 'nur n1 weiß: committet')),
      clients: [writer('n1', 'red', 'done')],
    },
    {
      question: t(
        'n1 crashes now. What does the next leader do with “red”?',
        'n1 stürzt jetzt ab. Was macht der nächste Leader mit „red“?',
      ),
      answers: [t('It removes it', 'Er entfernt es'), right(t('It keeps it', 'Er behält es'))],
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
        is('n2', { lastIndex: 4 }),
      ),
      seen: t(
        'A leader never removes entries from its own log. n2 cannot tell whether “red” is committed, and appends a no-op of its own term.',
        'Ein Leader entfernt nie Einträge aus seinem eigenen Log. n2 weiß nicht, ob „red“ committet ist, und hängt ein No-op seines Terms an.',
      ),
      pointers: atEntry(['n2'], 3, t('kept by the new leader', 'bleibt beim neuen Leader')),
    },
    {
      question: t(
        'n3 confirms the no-op. What does n2 mark as committed?',
        'n3 bestätigt das No-op. Was markiert n2 als committet?',
      ),
      answers: [right(t('Both entries', 'Beide Einträge')), t('Only the no-op', 'Nur das No-op')],
      moves: [],
      goal: all(committedOn('red', 'n2'), is('n2', { commitIndex: 4 })),
      seen: t(
        'Committing an entry commits all entries before it. Now n2 knows that “red” is safe.',
        'Mit einem Eintrag sind auch alle davor committet. Jetzt weiß n2, dass „red“ sicher ist.',
      ),
      pointers: [
        ...atEntry(['n2'], 3, undefined, 'good'),
        ...atEntry(['n2'], 4, t('both committed', 'beide committet'), 'good'),
      ],
    },
  ],
  remember: t(
    'A write that was answered with success survives its leader.',
    'Was mit Erfolg beantwortet wurde, übersteht den Ausfall des Leaders.',
  ),
  source: { paper: '§5.3, §8' },
};
