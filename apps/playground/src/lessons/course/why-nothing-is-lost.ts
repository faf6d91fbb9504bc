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
  bootstrapped,
  halfway,
  paperCluster,
  restart,
  timers,
  until,
} from '../../scripts/moves.js';
import { atEntry, atMessage, atNode, type Lesson, no, writer, yes } from '../lesson.js';

const refusal = refused('n2', 'n3', 'log-behind');

export const whyNothingIsLost: Lesson = {
  id: 'why-nothing-is-lost',
  title: 'Election restriction',
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'votes', 'values', 'logs'],
  steps: [
    {
      moves: [bootstrapped, crash('n3'), halfway],
      goal: all(leads('n1', 2), isDown('n3')),
      seen: 'n3 is down, so it will miss the next write.',
      pointers: [atNode('n3')],
    },
    {
      button: 'Write “red”',
      moves: [commit('n1', 'red')],
      goal: all(committedOn('red', 'n1', 'n2'), isDown('n3')),
      seen: '“red” is committed on n1 and n2. n3 does not have it.',
      pointers: atEntry(['n1', 'n2'], 3, 'committed without n3', 'good'),
      clients: [writer('n1', 'red', 'done')],
    },
    {
      button: 'Crash n1, restart n3',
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
      seen: 'n3 has kept its log. Its boxes are dashed only because its commit index starts again at 0. Its timer ran out first, and its RequestVote names its last entry.',
      pointers: [atMessage('n3', 'n2', '“my log ends at 2”'), ...atEntry(['n3'], 2)],
    },
    {
      question: 'n2 has not voted in this term. Will it vote for n3?',
      answers: [yes, no],
      right: no,
      moves: [until(refusal), halfway],
      goal: all(refusal, noLeader, storedOn('red', 'n2')),
      seen: 'n2 votes no, because its own log is *newer*: the last entries have the same term, and its log is longer. A higher last term would count before the length. If n3 won, “red” would be lost.',
      pointers: [
        atMessage('n2', 'n3', '“no, my log is newer”', 'bad'),
        ...atEntry(['n2'], 3, 'newer', 'good'),
        ...atEntry(['n3'], 2, 'older', 'bad'),
      ],
    },
    {
      question: 'Next, n2 asks. Will n3 vote for it?',
      answers: [yes, no],
      right: yes,
      moves: [fastUntil(campaigns('n2', 4))],
      goal: all(leads('n2', 4), committedOn('red', 'n2', 'n3')),
      seen: 'n2 wins term 4, and copies “red” to n3.',
      pointers: atEntry(['n3'], 3, 'nothing is lost', 'good'),
    },
  ],
  remember:
    'A commit needs a majority, and so does an election. Two majorities always share a node, and that node rejects a candidate without the committed entry.',
  source: { paper: '§5.4.1' },
};
