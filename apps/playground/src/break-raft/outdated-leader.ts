import { atEntry, atNode, writer } from '../lessons/lesson.js';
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
  bootstrapped,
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
    moves: [bootstrapped, loseEntriesTo('n3'), commit('n1', 'red')],
    goal: all(succeeded('red'), storedOn('red', 'n1', 'n2')),
    seen: '“red” is committed, but has not reached n3. Now n1 crashes, and n3 requests votes first.',
    pointers: atEntry(['n1', 'n2'], 3, 'committed', 'good'),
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
    seen: 'Nothing is lost. n2 rejected n3, so n3 had no majority. Then n2 won, and copied “red” to n3.',
    pointers: atEntry(['n2', 'n3'], 3, '“red” is kept', 'good'),
    clients,
  },
} satisfies Partial<BrokenRule>;

const redIsLost = all(leads('n3', 3), isGone('red'));
const overwritten = atEntry(['n2', 'n3'], 3, 'committed “red” is gone', 'bad');

export const votesForAnyLog: BrokenRule = {
  ...outdatedCandidate,
  fault: 'votes-for-any-log',
  title: 'Vote for any log',
  rule: 'A node rejects a candidate whose log is older than its own.',
  section: '§5.4.1',
  damage: {
    goal: all(redIsLost, happened({ type: 'vote-cast', node: 'n2', refusal: null })),
    seen: 'The committed write “red” is lost. n2 voted for n3 without comparing logs. So n3 leads without “red”, and has overwritten it.',
    pointers: [atNode('n3', 'elected without “red”', 'bad'), ...overwritten],
    clients,
  },
};

export const countsRefusals: BrokenRule = {
  ...outdatedCandidate,
  fault: 'takes-refusals-for-votes',
  title: 'Count denied votes',
  rule: 'A candidate needs granted votes from a majority, not just replies.',
  section: '§5.2',
  damage: {
    goal: all(redIsLost, refused('n2', 'n3', 'log-behind')),
    seen: 'The committed write “red” is lost. n2 rejected n3, but n3 counted the reply as a vote. So n3 leads without “red”, and has overwritten it.',
    pointers: [atNode('n3', 'counted “no” as a vote', 'bad'), ...overwritten],
    clients,
  },
};
