import {
  all,
  campaigns,
  committedOn,
  happened,
  is,
  isGone,
  isUncommitted,
  leads,
  logsAgree,
  noLeader,
  not,
  refused,
  storedOn,
  succeeded,
} from '../../scripts/conditions.js';
import {
  crash,
  fastUntil,
  bootstrapped,
  halfway,
  loseEntriesTo,
  loseNothing,
  paperCluster,
  restart,
  timeOut,
  timers,
  until,
  write,
} from '../../scripts/moves.js';
import type { Move } from '../../scripts/scripted-simulation.js';
import { atEntry, atMessage, type Lesson, no, type Step, type Stop, yes } from '../lesson.js';

// n1 to n5 are S1 to S5 of the figure, with its terms. Each index is one higher, because of the first configuration.

/** One entry in a message, so that an old entry can arrive without the no-op of the new leader. */
const setup = paperCluster(5, { limits: { maxAppendEntries: 1 } });

const shows: Lesson['shows'] = ['roles', 'terms', 'logs'];

/** The candidate has missed a term while it was down. So its first election fails, and it starts one in `term`. */
export function returnAsCandidate(id: string, term: number): Move[] {
  return [
    timers({ n2: 990, n3: 960, n4: 930 }),
    ...restart(id),
    timers({ [id]: 520 }),
    timeOut(id),
    fastUntil(campaigns(id, term)),
  ];
}

const a: Stop = {
  moves: [bootstrapped, loseEntriesTo('n3', 'n4', 'n5'), write('n1', 'red')],
  goal: all(leads('n1', 2), storedOn('red', 'n1', 'n2'), isUncommitted('red')),
  seen: 'This is figure 8 of the Raft paper. (a) n1 leads term 2. Its entry “red” has reached only n2.',
  pointers: atEntry(['n1', 'n2'], 3, 'on 2 of 5'),
};

const b: Step = {
  question: 'n1 crashes. Can n5 be elected without “red”?',
  answers: [yes, no],
  right: yes,
  moves: [
    crash('n1'),
    timers({ n2: 990, n3: 960, n4: 930, n5: 520 }),
    fastUntil(campaigns('n5', 3)),
    until(leads('n5', 3)),
    halfway,
  ],
  goal: all(
    leads('n5', 3),
    refused('n2', 'n5', 'log-behind'),
    is('n5', { durableIndex: 3, lastTerm: 3 }),
  ),
  seen: '(b) n2 votes no, but n3 and n4 elect n5 for term 3. n5 appends a different entry 3.',
  pointers: atEntry(['n5'], 3, 'another entry, of term 3'),
};

export const movesToPanelB = [...a.moves, until(a.goal), ...b.moves, until(b.goal)];

const c: Step = {
  button: 'Crash n5, restart n1',
  moves: [crash('n5'), loseEntriesTo('n2', 'n4'), returnAsCandidate('n1', 4)],
  goal: all(leads('n1', 4), storedOn('red', 'n1', 'n2', 'n3'), isUncommitted('red')),
  seen: '(c) n1 wins term 4 and copies “red” to n3. Now a majority stores this entry of term 2.',
  pointers: atEntry(['n1', 'n2', 'n3'], 3, 'on 3 of 5: a majority'),
};

const refusals = all(refused('n2', 'n5', 'log-behind'), refused('n3', 'n5', 'log-behind'));

const otherEnding: Lesson = {
  id: 'figure-8-other-ending',
  title: 'Commit rule: the other ending',
  setup,
  shows,
  steps: [
    {
      ...c,
      moves: [...movesToPanelB, ...c.moves],
      seen: 'Back at (c): “red” is on a majority, but not committed. This time n1 runs a little longer.',
    },
    {
      button: 'Let n1 copy its entry of term 4',
      moves: [loseEntriesTo('n4')],
      goal: all(committedOn('red', 'n1'), is('n1', { commitIndex: 4, lastTerm: 4 })),
      seen: '(e) An entry of the leader’s own term is on a majority. That commits it, and “red” before it.',
      pointers: atEntry(['n3', 'n2', 'n1'], 4, 'commits “red” too', 'good'),
    },
    {
      question: 'Again n1 crashes and n5 returns. Who votes for n5?',
      answers: ['n2, n3 and n4', 'n4', 'No other node'],
      right: 'n4',
      moves: [crash('n1'), returnAsCandidate('n5', 5), until(refusals), halfway],
      goal: all(
        refusals,
        is('n4', { term: 5, votedFor: 'n5' }),
        noLeader,
        storedOn('red', 'n2', 'n3'),
      ),
      seen: 'n2 and n3 vote no: their logs end in term 4, that of n5 in term 3. n4 agrees, but that is no majority. Only a node with “red” can win now.',
      pointers: [
        atMessage('n2', 'n5', undefined, 'bad'),
        atMessage('n3', 'n5', undefined, 'bad'),
        ...atEntry(['n2', 'n3'], 4, 'newer', 'good'),
        ...atEntry(['n5'], 3, 'older', 'bad'),
      ],
    },
  ],
  remember:
    'A leader counts copies only for entries of its own term. Older entries are committed together with those.',
  source: { paper: '§5.4.2' },
};

export const figure8: Lesson = {
  id: 'an-entry-of-an-old-term',
  title: 'Commit rule (figure 8)',
  setup,
  shows,
  steps: [
    a,
    b,
    c,
    {
      question: 'n1 crashes and n5 returns. Is “red” safe?',
      answers: [yes, no],
      right: no,
      moves: [
        crash('n1'),
        loseNothing,
        returnAsCandidate('n5', 5),
        until(leads('n5', 5), isGone('red')),
        restart('n1'),
        fastUntil(logsAgree),
      ],
      goal: all(
        isGone('red'),
        not(succeeded('red')),
        ...['n1', 'n2', 'n3'].map((node) => happened({ type: 'log-truncated', node, from: 3 })),
      ),
      seen: '(d) n5 wins, because its last entry, of term 3, is newer than “red”, of term 2. It overwrites “red” everywhere, also on n1 after its restart.',
      pointers: atEntry(['n1', 'n2', 'n3'], 3, '“red” overwritten on 3 of 5', 'bad'),
    },
  ],
  remember:
    'A majority of copies does not commit an entry of an old term. So n1 never told the client of a success.',
  source: { paper: '§5.4.2' },
  sequel: otherEnding,
};
