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
  founded,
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
import {
  atEntry,
  atMessage,
  type Lesson,
  no,
  right,
  type Step,
  type Stop,
  t,
  yes,
} from '../lesson.js';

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
  moves: [founded, loseEntriesTo('n3', 'n4', 'n5'), write('n1', 'red')],
  goal: all(leads('n1', 2), storedOn('red', 'n1', 'n2'), isUncommitted('red')),
  seen: t(
    'This is figure 8 of the Raft paper. (a) n1 leads term 2. Its entry “red” has reached only n2.',
    'Dies ist Abbildung 8 des Raft-Papers. (a) n1 führt Term 2. Sein Eintrag „red“ hat nur n2 erreicht.',
  ),
  pointers: atEntry(['n1', 'n2'], 3, t('on 2 of 5', 'auf 2 von 5')),
};

const b: Step = {
  question: t(
    'n1 crashes. Can n5 be elected without “red”?',
    'n1 stürzt ab. Kann n5 ohne „red“ gewählt werden?',
  ),
  answers: [right(yes), no],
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
  seen: t(
    '(b) n2 refuses, but n3 and n4 elect n5 for term 3. n5 appends a different entry 3.',
    '(b) n2 lehnt ab, aber n3 und n4 wählen n5 für Term 3. n5 hängt einen anderen Eintrag 3 an.',
  ),
  pointers: atEntry(['n5'], 3, t('another entry, of term 3', 'anderer Eintrag, aus Term 3')),
};

export const movesToPanelB = [...a.moves, until(a.goal), ...b.moves, until(b.goal)];

const c: Step = {
  button: t('Crash n5, restart n1', 'n5 abstürzen lassen, n1 starten'),
  moves: [crash('n5'), loseEntriesTo('n2', 'n4'), returnAsCandidate('n1', 4)],
  goal: all(leads('n1', 4), storedOn('red', 'n1', 'n2', 'n3'), isUncommitted('red')),
  seen: t(
    '(c) n1 wins term 4 and copies “red” to n3. Now a majority stores this entry of term 2.',
    '(c) n1 gewinnt Term 4 und kopiert „red“ zu n3. Jetzt speichert eine Mehrheit diesen Eintrag aus Term 2.',
  ),
  pointers: atEntry(
    ['n1', 'n2', 'n3'],
    3,
    t('on 3 of 5: a majority', 'auf 3 von 5: eine Mehrheit'),
  ),
};

const refusals = all(refused('n2', 'n5', 'log-behind'), refused('n3', 'n5', 'log-behind'));

const otherEnding: Lesson = {
  id: 'figure-8-other-ending',
  title: t('Figure 8: the other ending', 'Abbildung 8: das andere Ende'),
  setup,
  shows,
  steps: [
    {
      ...c,
      moves: [...movesToPanelB, ...c.moves],
      seen: t(
        'Back at (c): “red” is on a majority, but not committed. This time n1 runs a little longer.',
        'Zurück bei (c): „red“ liegt auf einer Mehrheit, ist aber nicht committet. Diesmal läuft n1 etwas länger.',
      ),
    },
    {
      button: t('Let n1 copy its entry of term 4', 'n1 seinen Eintrag aus Term 4 kopieren lassen'),
      moves: [loseEntriesTo('n4')],
      goal: all(committedOn('red', 'n1'), is('n1', { commitIndex: 4, lastTerm: 4 })),
      seen: t(
        '(e) An entry of the leader’s own term is on a majority. That commits it, and “red” before it.',
        '(e) Ein Eintrag aus dem eigenen Term des Leaders liegt auf einer Mehrheit. Damit ist er committet, und „red“ davor auch.',
      ),
      pointers: atEntry(
        ['n3', 'n2', 'n1'],
        4,
        t('commits “red” too', 'committet auch „red“'),
        'good',
      ),
    },
    {
      question: t(
        'Again n1 crashes and n5 returns. Can n5 win?',
        'Wieder stürzt n1 ab, und n5 kehrt zurück. Kann n5 gewinnen?',
      ),
      answers: [yes, right(no)],
      moves: [crash('n1'), returnAsCandidate('n5', 5), until(refusals), halfway],
      goal: all(refusals, noLeader, storedOn('red', 'n2', 'n3')),
      seen: t(
        'n2 and n3 refuse: their logs end in term 4, that of n5 in term 3. Only a node with “red” can win now.',
        'n2 und n3 lehnen ab: Ihre Logs enden in Term 4, das von n5 in Term 3. Jetzt kann nur ein Knoten mit „red“ gewinnen.',
      ),
      pointers: [
        atMessage('n2', 'n5', undefined, 'bad'),
        atMessage('n3', 'n5', undefined, 'bad'),
        ...atEntry(['n2', 'n3'], 4, t('newer', 'neuer'), 'good'),
        ...atEntry(['n5'], 3, t('older', 'älter'), 'bad'),
      ],
    },
  ],
  remember: t(
    'A leader counts copies only for entries of its own term. Older entries are committed together with those.',
    'Ein Leader zählt Kopien nur bei Einträgen seines eigenen Terms. Ältere Einträge werden zusammen mit diesen committet.',
  ),
  source: { paper: '§5.4.2' },
};

export const figure8: Lesson = {
  id: 'an-entry-of-an-old-term',
  title: t('Figure 8: an entry of an old term', 'Abbildung 8: ein Eintrag aus altem Term'),
  setup,
  shows,
  steps: [
    a,
    b,
    c,
    {
      question: t(
        'n1 crashes and n5 returns. Can “red” still be lost?',
        'n1 stürzt ab, und n5 kehrt zurück. Kann „red“ noch verloren gehen?',
      ),
      answers: [right(yes), no],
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
      seen: t(
        '(d) n5 wins, because its last entry, of term 3, is newer than “red”, of term 2. It overwrites “red” everywhere, also on n1 after its restart.',
        '(d) n5 gewinnt, denn sein letzter Eintrag aus Term 3 ist neuer als „red“ aus Term 2. Er überschreibt „red“ überall, nach dessen Neustart auch auf n1.',
      ),
      pointers: atEntry(
        ['n1', 'n2', 'n3'],
        3,
        t('“red” overwritten on 3 of 5', '„red“ auf 3 von 5 überschrieben'),
        'bad',
      ),
    },
  ],
  remember: t(
    'A majority of copies does not commit an entry of an old term. So n1 never told the client of a success.',
    'Eine Mehrheit von Kopien committet keinen Eintrag aus einem alten Term. Deshalb hat n1 dem Client nie Erfolg gemeldet.',
  ),
  source: { paper: '§5.4.2' },
  sequel: otherEnding,
};
