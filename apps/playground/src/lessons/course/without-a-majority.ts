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
  bootstrapped,
  halfway,
  paperCluster,
  restart,
  timers,
  write,
} from '../../scripts/moves.js';
import { atEntry, atNode, type Lesson, no, writer, yes } from '../lesson.js';

export const withoutAMajority: Lesson = {
  id: 'without-a-majority',
  title: 'Quorum: one node is left',
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'values', 'logs'],
  steps: [
    {
      moves: [bootstrapped, crash('n2'), crash('n3'), halfway],
      goal: all(leads('n1', 2), isDown('n2', 'n3')),
      seen: 'Both followers have just crashed. n1 still runs, and is still the leader.',
      pointers: [atNode('n1', 'alone')],
    },
    {
      question: 'A client writes “red”. Can n1 commit it?',
      answers: [yes, no],
      right: no,
      moves: [write('n1', 'red'), fastUntil(noLeader)],
      goal: all(
        happened({ type: 'stepped-down', reason: 'lost-quorum' }),
        storedOn('red', 'n1'),
        isUncommitted('red'),
        not(succeeded('red')),
      ),
      seen: 'One copy is no majority. After a second without replies, n1 also *steps down*: it cannot know whether the others are down or have a new leader.',
      pointers: [
        atNode('n1', 'stepped down', 'bad'),
        ...atEntry(['n1'], 3, 'on 1 of 3: not committed', 'bad'),
      ],
      clients: [writer('n1', 'red', 'unanswered')],
    },
    {
      question: 'Only n2 comes back. Is that enough?',
      answers: [yes, no],
      right: yes,
      moves: [timers({ n1: 560 }), restart('n2'), fastUntil(campaigns('n1', 3))],
      goal: all(leads('n1', 3), isDown('n3'), committedOn('red', 'n1', 'n2')),
      seen: 'Two of three are a quorum. They elect a leader, and “red” is committed after all. So a write without a response may still take effect.',
      pointers: atEntry(['n1', 'n2'], 3, 'committed after all', 'good'),
    },
  ],
  remember:
    'Without a majority, Raft waits. If single nodes could commit, two of them could decide different things.',
  source: { paper: '§5.3', thesis: '§6.2' },
};
