import {
  all,
  campaigns,
  happened,
  is,
  isInFlight,
  leads,
  logsAgree,
  noLeader,
  refused,
} from '../../scripts/conditions.js';
import { fastUntil, halfway, paperCluster, timers, until } from '../../scripts/moves.js';
import { atEntry, atMessage, type Lesson, no, yes } from '../lesson.js';

// n1 is the leader of the figure, and n2 to n7 are its followers (a) to (f).

const followers = ['n2', 'n3', 'n4', 'n5', 'n6', 'n7'];

const asksAfter = (prevIndex: number, prevTerm: number) =>
  isInFlight('n1', 'n7', { type: 'append-request', prevIndex, prevTerm });

const refuses = (id: string) => isInFlight(id, 'n1', { type: 'append-response', match: null });

const refusals = all(...['n2', 'n3', 'n6', 'n7'].map(refuses));

export const figure7: Lesson = {
  id: 'the-consistency-check',
  title: 'Consistency check (figure 7)',
  setup: paperCluster(7),
  logs: {
    n1: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    n2: [1, 1, 1, 4, 4, 5, 5, 6, 6],
    n3: [1, 1, 1, 4],
    n4: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    n5: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    n6: [1, 1, 1, 4, 4, 4, 4],
    n7: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  },
  shows: ['logs'],
  steps: [
    {
      moves: [timers({ ...Object.fromEntries(followers.map((id) => [id, 990])), n1: 560 })],
      goal: noLeader,
      seen: 'This is figure 7 of the Raft paper. After many crashes, no two logs are equal. Each entry shows its term. The next leader must find out where each log differs from its own.',
      pointers: [],
    },
    {
      button: 'Let n1 win term 8',
      moves: [fastUntil(campaigns('n1', 8)), until(leads('n1', 8)), halfway],
      goal: all(asksAfter(10, 6), ...['n4', 'n5'].map((id) => refused(id, 'n1', 'log-behind'))),
      seen: 'n4 and n5 have newer logs and voted no, but the other five nodes are a majority. Now n1 sends its entry 11. Each AppendEntries names the *previous entry*: here index 10, term 6.',
      pointers: [atMessage('n1', 'n7', 'previous: 10, term 6'), ...atEntry(['n1'], 10)],
    },
    {
      question: 'Does n7 accept entry 11?',
      answers: [yes, no],
      right: no,
      moves: [until(refusals), halfway],
      goal: all(refusals, is('n4', { lastTerm: 8 }), is('n5', { lastIndex: 11, lastTerm: 8 })),
      seen: 'Entry 10 of n7 is of term 3, not 6: the *consistency check* fails. n2, n3 and n6 have no entry 10. n4 and n5 accept: n4 loses one uncommitted entry, and n5 two.',
      pointers: [
        atMessage('n7', 'n1', '“my 10 is of term 3”', 'bad'),
        ...atEntry(['n1'], 10),
        ...atEntry(['n7'], 10, undefined, 'bad'),
      ],
    },
    {
      question: 'n1 goes back. At which entry will n7 agree?',
      answers: ['3', '6', '9'],
      right: '3',
      moves: [until(asksAfter(3, 1)), halfway],
      goal: all(asksAfter(3, 1), happened({ type: 'append-rejected', peer: 'n7', next: 4 })),
      seen: 'n1 names entry 3, and sends all that follow. Going back one entry at a time would work too. But n7 has named term 3, so n1 skips its own entries of later terms.',
      pointers: [
        atMessage('n1', 'n7', 'previous: 3, term 1', 'good'),
        ...atEntry(['n1', 'n7'], 3, undefined, 'good'),
      ],
    },
    {
      question: 'What does n7 do with its own entries 4 to 11?',
      answers: ['It keeps them', 'It replaces them'],
      right: 'It replaces them',
      moves: [until(is('n7', { lastTerm: 8 })), fastUntil(logsAgree)],
      goal: all(happened({ type: 'log-truncated', node: 'n7', from: 4 }), logsAgree),
      seen: 'They were never committed. Now all logs equal that of n1.',
      pointers: atEntry(['n7'], 4, undefined, 'good'),
    },
  ],
  remember:
    'A follower accepts entries only after one that matches. So logs that share an entry are equal up to it: *Log Matching*.',
  source: { paper: '§5.3' },
};
