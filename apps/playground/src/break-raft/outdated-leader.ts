import { atEntry, atNode, t, writer } from '../lessons/lesson.js';
import {
  all,
  campaigns,
  committedOn,
  happened,
  isGone,
  leads,
  refused,
  storedOn,
  succeeded,
} from '../scripts/conditions.js';
import {
  commit,
  crash,
  fastUntil,
  founded,
  loseEntriesTo,
  loseNothing,
  paperCluster,
  timers,
  until,
} from '../scripts/moves.js';
import type { BrokenRule } from './broken-rule.js';

const clients = [writer('n1', 'red', 'done')];

/** n3 lacks a committed entry, and is the first candidate after the leader's crash. */
const outdatedCandidate = {
  violates: 'Leader Completeness',
  setup: paperCluster(3),
  start: {
    moves: [founded, loseEntriesTo('n3'), commit('n1', 'red')],
    goal: all(succeeded('red'), storedOn('red', 'n1', 'n2')),
    seen: t(
      '“red” is committed, but has not reached n3. Now n1 crashes, and n3 asks for votes first.',
      '„red“ ist committet, hat aber n3 nicht erreicht. Jetzt stürzt n1 ab, und n3 bittet als Erster um Stimmen.',
    ),
    pointers: atEntry(['n1', 'n2'], 3, t('committed', 'committet'), 'good'),
    clients,
  },
  moves: [
    crash('n1'),
    loseNothing,
    timers({ n2: 800, n3: 560 }),
    fastUntil(campaigns('n3', 3)),
    until(happened({ type: 'vote-cast', node: 'n2' })),
  ],
  noDamage: {
    goal: all(refused('n2', 'n3', 'log-behind'), leads('n2', 4), committedOn('red', 'n2', 'n3')),
    seen: t(
      'Nothing is lost. n2 refused n3, so n3 had no majority. Then n2 won, and copied “red” to n3.',
      'Nichts ist verloren. n2 hat n3 abgelehnt, also hatte n3 keine Mehrheit. Dann hat n2 gewonnen und „red“ zu n3 kopiert.',
    ),
    pointers: atEntry(['n2', 'n3'], 3, t('“red” is kept', '„red“ bleibt'), 'good'),
    clients,
  },
} satisfies Partial<BrokenRule>;

const redIsLost = all(leads('n3', 3), isGone('red'));
const overwritten = atEntry(
  ['n2', 'n3'],
  3,
  t('committed “red” is gone', 'committetes „red“ ist weg'),
  'bad',
);

export const votesForAnyLog: BrokenRule = {
  ...outdatedCandidate,
  fault: 'votes-for-any-log',
  title: t('Vote for any log', 'Für jedes Log stimmen'),
  rule: t(
    'A node refuses a candidate whose log is older than its own.',
    'Ein Knoten lehnt einen Kandidaten ab, dessen Log älter ist als sein eigenes.',
  ),
  section: '§5.4.1',
  damage: {
    goal: all(redIsLost, happened({ type: 'vote-cast', node: 'n2', refusal: null })),
    seen: t(
      'The committed write “red” is lost. n2 voted for n3 without comparing logs. So n3 leads without “red”, and has overwritten it.',
      'Das committete „red“ ist verloren. n2 hat für n3 gestimmt, ohne die Logs zu vergleichen. So führt n3 ohne „red“ und hat es überschrieben.',
    ),
    pointers: [
      atNode('n3', t('elected without “red”', 'ohne „red“ gewählt'), 'bad'),
      ...overwritten,
    ],
    clients,
  },
};

export const countsRefusals: BrokenRule = {
  ...outdatedCandidate,
  fault: 'takes-refusals-for-votes',
  title: t('Count refused votes', 'Verweigerte Stimmen zählen'),
  rule: t(
    'A candidate needs granted votes from a majority, not just answers.',
    'Ein Kandidat braucht die Stimmen einer Mehrheit, nicht nur ihre Antworten.',
  ),
  section: '§5.2',
  damage: {
    goal: all(redIsLost, refused('n2', 'n3', 'log-behind')),
    seen: t(
      'The committed write “red” is lost. n2 refused n3, but n3 counted the answer as a vote. So n3 leads without “red”, and has overwritten it.',
      'Das committete „red“ ist verloren. n2 hat n3 abgelehnt, aber n3 hat die Antwort als Stimme gezählt. So führt n3 ohne „red“ und hat es überschrieben.',
    ),
    pointers: [
      atNode('n3', t('counted “no” as a vote', 'zählte „Nein“ als Stimme'), 'bad'),
      ...overwritten,
    ],
    clients,
  },
};
