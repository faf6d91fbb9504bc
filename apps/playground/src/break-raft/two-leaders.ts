import { atEntry, atNode } from '../lessons/lesson.js';
import {
  all,
  campaigns,
  committedOn,
  follows,
  happened,
  is,
  isGone,
  leads,
  refused,
  storedOn,
} from '../scripts/conditions.js';
import {
  commit,
  crash,
  fastUntil,
  bootstrapped,
  heal,
  lose,
  paperCluster,
  restart,
  split,
  timers,
  until,
  wait,
  write,
} from '../scripts/moves.js';
import type { BrokenRule } from './broken-rule.js';

const bothLead = (first: string, second: string) => [
  atNode(first, 'leads term 3', 'bad'),
  atNode(second, 'leads term 3 too', 'bad'),
];
const conflict = 'same index and term, but different';

export const forgetsItsVote: BrokenRule = {
  fault: 'forgets-its-vote',
  title: 'Forget the vote at a restart',
  rule: 'A node keeps its vote on disk, so that it votes only once in a term.',
  section: '§5.2',
  violates: 'Election Safety',
  setup: paperCluster(3),
  start: {
    moves: [
      bootstrapped,
      crash('n1'),
      wait(60),
      restart('n1'),
      lose(({ from, to }) => from === 'n2' && to === 'n3'),
      timers({ n2: 520, n3: 990 }),
    ],
    goal: all(leads('n2', 3), is('n1', { votedFor: 'n2' }), is('n3', { term: 2 })),
    seen: 'n2 has won term 3 with the vote of n1, but its messages are lost. Now n1 restarts, and n3 asks for a vote in the same term.',
    pointers: [atNode('n1', 'voted for n2')],
  },
  moves: [
    lose(({ from, to }) => from === 'n2' || to === 'n2'),
    crash('n1'),
    wait(60),
    restart('n1'),
    fastUntil(campaigns('n3', 3)),
    until(happened({ type: 'vote-received', node: 'n3', from: 'n1' })),
    write('n2', 'red'),
    write('n3', 'blue'),
    wait(15),
  ],
  damage: {
    goal: all(leads('n2', 3), leads('n3', 3), storedOn('red', 'n2'), storedOn('blue', 'n3')),
    seen: 'Term 3 has two leaders: n1 forgot its vote for n2, and voted again. Entry 4 is “red” on n2 and “blue” on n3. Raft compares only index and term, so it cannot notice that.',
    pointers: [
      atNode('n1', 'voted twice', 'bad'),
      ...bothLead('n2', 'n3'),
      ...atEntry(['n2', 'n3'], 4, conflict, 'bad'),
    ],
  },
  noDamage: {
    goal: all(
      refused('n1', 'n3', 'already-voted'),
      leads('n2', 3),
      campaigns('n3', 3),
      isGone('blue'),
    ),
    seen: 'Term 3 has one leader. n1 read its vote from its disk, and rejected n3. So n3 cannot append “blue”.',
    pointers: [
      atNode('n1', 'denies a second vote', 'good'),
      atNode('n2', 'the only leader', 'good'),
    ],
  },
};

export const staysLeader: BrokenRule = {
  fault: 'leads-on-in-a-later-term',
  title: 'Stay leader in a later term',
  rule: 'A leader that sees a higher term becomes a follower immediately.',
  section: '§5.1',
  violates: 'Election Safety',
  setup: paperCluster(3),
  start: {
    moves: [
      bootstrapped,
      split('n1'),
      timers({ n2: 520, n3: 880 }),
      until(leads('n2', 3)),
      commit('n2', 'blue'),
    ],
    goal: all(leads('n1', 2), leads('n2', 3)),
    seen: 'n1 is cut off, and n2 has committed “blue” in term 3. Now the network is repaired, and a client writes “red” at n1.',
    pointers: [atNode('n1', 'still in term 2')],
  },
  moves: [wait(60), heal, until(is('n1', { term: 3 })), write('n1', 'red'), wait(15)],
  damage: {
    goal: all(leads('n1', 3), leads('n2', 3), storedOn('red', 'n1'), storedOn('blue', 'n2', 'n3')),
    seen: 'Term 3 has two leaders: n1 took over the higher term, but did not step down. It lacks the committed “blue”, and has put “red” where the others have a committed entry.',
    pointers: [...bothLead('n2', 'n1'), ...atEntry(['n1', 'n2', 'n3'], 3, conflict, 'bad')],
  },
  noDamage: {
    goal: all(follows('n1', 'n2'), committedOn('red', 'n1', 'n2', 'n3')),
    seen: 'Term 3 has one leader. n1 stepped down and passed “red” on to n2. All logs agree.',
    pointers: [
      atNode('n1', 'stepped down', 'good'),
      ...atEntry(['n1', 'n2', 'n3'], 5, 'the same everywhere', 'good'),
    ],
  },
};
