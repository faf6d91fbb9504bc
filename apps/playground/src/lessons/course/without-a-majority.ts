import {
  all,
  campaigns,
  committedOn,
  happened,
  isDown,
  isUncommitted,
  leads,
  noLeader,
  not,
  storedOn,
  succeeded,
} from '../../scripts/conditions.js';
import {
  crash,
  fastUntil,
  founded,
  halfway,
  paperCluster,
  restart,
  timers,
  write,
} from '../../scripts/moves.js';
import { atEntry, atNode, type Lesson, no, right, t, writer, yes } from '../lesson.js';

export const withoutAMajority: Lesson = {
  id: 'without-a-majority',
  title: t('Without a majority', 'Ohne Mehrheit'),
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'values', 'logs'],
  steps: [
    {
      moves: [founded, crash('n2'), crash('n3'), halfway],
      goal: all(leads('n1', 2), isDown('n2', 'n3')),
      seen: t(
        'Both followers have just crashed. n1 still runs, and is still the leader.',
        'Beide Follower sind gerade abgestürzt. n1 läuft noch und ist noch der Leader.',
      ),
      pointers: [atNode('n1', t('alone', 'allein'))],
    },
    {
      question: t(
        'A client writes “red”. Can n1 commit it?',
        'Ein Client schreibt „red“. Kann n1 das committen?',
      ),
      answers: [yes, right(no)],
      moves: [write('n1', 'red'), fastUntil(noLeader)],
      goal: all(
        happened({ type: 'stepped-down', reason: 'lost-quorum' }),
        storedOn('red', 'n1'),
        isUncommitted('red'),
        not(succeeded('red')),
      ),
      seen: t(
        'One copy is no majority. After a second without answers, n1 also *steps down*: it cannot know whether the others are down or have a new leader.',
        'Eine Kopie ist keine Mehrheit. Nach einer Sekunde ohne Antworten *tritt n1 zurück*: Er kann nicht wissen, ob die anderen ausgefallen sind oder einen neuen Leader haben.',
      ),
      pointers: [
        atNode('n1', t('stepped down', 'zurückgetreten'), 'bad'),
        ...atEntry(['n1'], 3, t('on 1 of 3: not committed', 'auf 1 von 3: nicht committet'), 'bad'),
      ],
      clients: [writer('n1', 'red', 'unanswered')],
    },
    {
      question: t('Only n2 comes back. Is that enough?', 'Nur n2 kommt zurück. Reicht das?'),
      answers: [right(yes), no],
      moves: [timers({ n1: 560 }), restart('n2'), fastUntil(campaigns('n1', 3))],
      goal: all(leads('n1', 3), isDown('n3'), committedOn('red', 'n1', 'n2')),
      seen: t(
        'Two of three elect a leader, and “red” is committed after all. So a write without an answer may still take effect.',
        'Zwei von drei wählen einen Leader, und „red“ wird doch noch committet. Ein Schreiben ohne Antwort kann also noch wirksam werden.',
      ),
      pointers: atEntry(['n1', 'n2'], 3, t('committed after all', 'doch noch committet'), 'good'),
    },
  ],
  remember: t(
    'Without a majority, Raft waits. If single nodes could commit, two of them could decide different things.',
    'Ohne Mehrheit wartet Raft. Könnten einzelne Knoten committen, dann könnten zwei von ihnen Verschiedenes entscheiden.',
  ),
  source: { paper: '§5.3', thesis: '§6.2' },
};
