import { figure8, movesToPanelB, returnAsCandidate } from '../lessons/course/figure-8.js';
import { atEntry, reader, writer } from '../lessons/lesson.js';
import {
  all,
  committedOn,
  failed,
  follows,
  isGone,
  isWaiting,
  leads,
  logsAgree,
  not,
  storedOn,
  succeeded,
} from '../scripts/conditions.js';
import {
  call,
  commit,
  crash,
  bootstrapped,
  heal,
  lose,
  loseEntriesTo,
  loseNothing,
  paperCluster,
  split,
  timers,
  until,
  wait,
  write,
} from '../scripts/moves.js';
import type { BrokenRule } from './broken-rule.js';

export const commitsWithoutComparing: BrokenRule = {
  fault: 'spreads-its-whole-commit',
  title: 'Commit without comparing logs',
  rule: 'A follower commits only as far as its log is known to match the leader’s.',
  section: '§5.3',
  violates: 'State Machine Safety',
  setup: paperCluster(3),
  start: {
    moves: [
      bootstrapped,
      split('n1'),
      write('n1', 'red'),
      timers({ n2: 520, n3: 880 }),
      until(leads('n2', 3)),
      commit('n2', 'blue'),
    ],
    goal: all(storedOn('red', 'n1'), isWaiting('red'), succeeded('blue')),
    seen: '“red” is only on n1, which is cut off. The others have committed different entries. Now the network is repaired, and a heartbeat reaches n1.',
    pointers: atEntry(['n1'], 3, 'only on n1'),
  },
  moves: [wait(60), loseEntriesTo('n1'), heal, until(follows('n1', 'n2')), loseNothing],
  damage: {
    goal: all(committedOn('red', 'n1'), succeeded('red'), committedOn('blue', 'n2', 'n3')),
    seen: 'The nodes now have different data. n1 heard “committed up to 4”, and applied its own entry 3. It has acknowledged “red”, which no other node will ever have.',
    pointers: atEntry(['n1', 'n2', 'n3'], 3, 'committed, but different', 'bad'),
    clients: [writer('n1', 'red', 'done')],
  },
  noDamage: {
    goal: all(isGone('red'), not(succeeded('red')), logsAgree),
    seen: 'All nodes have the same data. n1 first replaced “red” by the leader’s entries, and committed only then. “red” was never acknowledged.',
    pointers: atEntry(['n1', 'n2', 'n3'], 3, 'the same everywhere', 'good'),
  },
};

export const commitsOldTerm: BrokenRule = {
  fault: 'counts-older-terms',
  title: 'Commit an old term’s entry',
  rule: 'A leader counts copies only for entries of its own term.',
  section: '§5.4.2',
  violates: 'Leader Completeness',
  setup: figure8.setup,
  start: {
    // Unlike in the figure, n2 gets the entry of term 4. Only its answer tells n1 that it has “red”.
    moves: [...movesToPanelB, crash('n5'), loseEntriesTo('n4'), returnAsCandidate('n1', 4)],
    goal: all(leads('n1', 4), storedOn('red', 'n1', 'n2', 'n3')),
    seen: 'As in figure 8 of the paper, n1 leads term 4 and has copied “red”, of term 2, to a majority. Now a client reads, n1 crashes, and n5 returns.',
    pointers: atEntry(['n1', 'n2', 'n3'], 3, 'on 3 of 5'),
  },
  moves: [
    lose(({ from }) => from === 'n1'),
    wait(190),
    call('read', 'n1', 'GET /kv/colour?consistency=local'),
    until(not(isWaiting('read'))),
    crash('n1'),
    returnAsCandidate('n5', 5),
    until(leads('n5', 5), isGone('red')),
  ],
  damage: {
    goal: succeeded('read', 'red'),
    seen: 'The committed “red” is lost. n1 counted three copies and applied it. But the log of n5 ended in term 3, which is newer than “red”. So n5 won, and has overwritten it.',
    pointers: [
      ...atEntry(['n1'], 3, 'was committed', 'bad'),
      ...atEntry(['n3', 'n2'], 3, 'overwritten', 'bad'),
    ],
    clients: [reader('n1', 'red')],
  },
  noDamage: {
    goal: failed('read', 'not-found'),
    seen: 'Nothing committed is lost. n5 overwrites “red” here too, but n1 had not committed it, so no client has seen it.',
    pointers: atEntry(['n1'], 3, 'never committed', 'good'),
    clients: [{ node: 'n1', request: 'read', result: 'no value' }],
  },
};
