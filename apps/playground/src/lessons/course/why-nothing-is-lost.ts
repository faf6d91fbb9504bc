import {
  all,
  campaigns,
  committedOn,
  is,
  isDown,
  leads,
  noLeader,
  refused,
  storedOn,
} from '../../scripts/conditions.js';
import {
  commit,
  crash,
  fastUntil,
  founded,
  halfway,
  paperCluster,
  restart,
  timers,
  until,
} from '../../scripts/moves.js';
import { atEntry, atMessage, atNode, type Lesson, no, right, t, writer, yes } from '../lesson.js';

const refusal = refused('n2', 'n3', 'log-behind');

export const whyNothingIsLost: Lesson = {
  id: 'why-nothing-is-lost',
  title: t('Why a committed entry cannot be lost', 'Warum Committetes nicht verloren geht'),
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'votes', 'values', 'logs'],
  steps: [
    {
      moves: [founded, crash('n3'), halfway],
      goal: all(leads('n1', 2), isDown('n3')),
      seen: t(
        'n3 is down, so it will miss the next write.',
        'n3 ist ausgefallen und wird deshalb den nächsten Eintrag verpassen.',
      ),
      pointers: [atNode('n3')],
    },
    {
      button: t('Write “red”', '„red“ schreiben'),
      moves: [commit('n1', 'red')],
      goal: all(committedOn('red', 'n1', 'n2'), isDown('n3')),
      seen: t(
        '“red” is committed on n1 and n2. If n3 became the leader without it, it would be lost.',
        '„red“ ist auf n1 und n2 committet. Würde n3 ohne diesen Eintrag Leader, ginge er verloren.',
      ),
      pointers: atEntry(['n1', 'n2'], 3, t('committed without n3', 'ohne n3 committet'), 'good'),
      clients: [writer('n1', 'red', 'done')],
    },
    {
      button: t('Crash n1, restart n3', 'n1 abstürzen lassen, n3 starten'),
      moves: [
        crash('n1'),
        restart('n3'),
        timers({ n2: 900, n3: 560 }),
        fastUntil(campaigns('n3', 3)),
        halfway,
      ],
      goal: all(
        campaigns('n3', 3),
        is('n3', { lastIndex: 2, commitIndex: 0 }),
        storedOn('red', 'n2'),
      ),
      seen: t(
        'n3 has kept its log, but not which entries are committed. Its timer ran out first. Its RequestVote names the last entry of its log.',
        'n3 hat sein Log noch, weiß aber nicht mehr, was committet ist. Sein Timer lief zuerst ab. Sein RequestVote nennt den letzten Eintrag seines Logs.',
      ),
      pointers: [
        atMessage('n3', 'n2', t('“my log ends at 2”', '„Mein Log endet bei 2“')),
        ...atEntry(['n3'], 2),
      ],
    },
    {
      question: t(
        'n2 has not voted in this term. Will it vote for n3?',
        'n2 hat in diesem Term noch nicht gestimmt. Stimmt er für n3?',
      ),
      answers: [yes, right(no)],
      moves: [until(refusal), halfway],
      goal: all(refusal, noLeader, storedOn('red', 'n2')),
      seen: t(
        'n2 refuses, because its own log is *newer*. Of two logs, the one whose last entry has the higher term is newer. With equal terms, as here, the longer one is.',
        'n2 lehnt ab, denn sein Log ist *neuer*. Von zwei Logs ist das neuer, dessen letzter Eintrag den höheren Term hat. Bei gleichem Term, wie hier, ist es das längere.',
      ),
      pointers: [
        atMessage('n2', 'n3', t('“no, my log is newer”', '„Nein, mein Log ist neuer“'), 'bad'),
        ...atEntry(['n2'], 3, t('newer', 'neuer'), 'good'),
        ...atEntry(['n3'], 2, t('older', 'älter'), 'bad'),
      ],
    },
    {
      question: t(
        'Next, n2 asks. Will n3 vote for it?',
        'Als Nächster fragt n2. Stimmt n3 für ihn?',
      ),
      answers: [right(yes), no],
      moves: [fastUntil(campaigns('n2', 4))],
      goal: all(leads('n2', 4), committedOn('red', 'n2', 'n3')),
      seen: t(
        'n2 wins term 4, and copies “red” to n3.',
        'n2 gewinnt Term 4 und kopiert „red“ zu n3.',
      ),
      pointers: atEntry(['n3'], 3, t('nothing is lost', 'nichts ist verloren'), 'good'),
    },
  ],
  remember: t(
    'A commit needs a majority, and so does an election. Two majorities always share a node, and that node refuses a candidate without the committed entry.',
    'Ein Commit braucht eine Mehrheit, eine Wahl auch. Zwei Mehrheiten haben immer einen Knoten gemeinsam, und der lehnt Kandidaten ohne den committeten Eintrag ab.',
  ),
  source: { paper: '§5.4.1' },
};
