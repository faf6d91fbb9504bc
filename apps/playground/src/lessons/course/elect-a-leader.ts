import {
  all,
  follows,
  happened,
  is,
  isDown,
  isQuiet,
  leads,
  logsAgree,
  noLeader,
  not,
} from '../../scripts/conditions.js';
import {
  crash,
  fastUntil,
  bootstrapped,
  halfway,
  paperCluster,
  restart,
  timers,
  until,
  wait,
} from '../../scripts/moves.js';
import { scriptSpeeds } from '../../scripts/progress.js';
import type { Condition } from '../../scripts/scripted-simulation.js';
import { atMessage, atNode, atTimer, type Lesson } from '../lesson.js';

const followers = ['n2', 'n3', 'n4', 'n5'];

const beforeTheElection: Lesson['shows'] = ['roles', 'timers'];

/** The timers differ by enough for a visitor to see it. */
const timersDiffer: Condition = (cluster) => {
  const left = followers.map((id) => cluster.status(id)?.electionInMs ?? 0);
  const longest = Math.max(...left);
  return new Set(left.map((ms) => Math.round((longest - ms) / 100))).size === followers.length;
};

export const electALeader: Lesson = {
  id: 'elect-a-leader',
  title: 'Leader election',
  setup: paperCluster(5),
  shows: ['roles', 'terms', 'timers', 'votes'],
  steps: [
    {
      moves: [bootstrapped],
      goal: all(leads('n1', 2), ...followers.map((id) => follows(id, 'n1'))),
      seen: 'How do nodes choose a leader? This cluster has five. n1 leads, and the others are *followers*. The arc around each follower is a timer.',
      pointers: [atTimer('n2', 'election timer')],
      shows: beforeTheElection,
    },
    {
      button: 'Let time pass',
      moves: [
        fastUntil(not(isQuiet)),
        until(isQuiet),
        fastUntil(isQuiet, timersDiffer),
        fastUntil(not(isQuiet)),
        halfway,
      ],
      goal: all(leads('n1', 2), timersDiffer),
      seen: 'The leader sends *heartbeats* to show that it is alive. Each one restarts the timer of a follower, with a new *random* length between 500 and 1000 ms.',
      pointers: [atMessage('n1', 'n2', 'heartbeat'), atTimer('n4', 'random length')],
      shows: beforeTheElection,
    },
    {
      button: 'Crash the leader',
      moves: [
        until(isQuiet),
        crash('n1'),
        timers({ n2: 834, n3: 968, n4: 541, n5: 707 }),
        wait(300, scriptSpeeds.fast),
      ],
      goal: all(isDown('n1'), noLeader, timersDiffer),
      seen: 'No heartbeat arrives any more, so the timers run down. That is the paper’s rule. Outside the lessons, Quorate takes a shortcut: a closed connection shortens the timers.',
      pointers: followers.map((id) => atTimer(id)),
      shows: beforeTheElection,
    },
    {
      question: 'Which node will start an election?',
      answers: ['n2', 'n3', 'n4', 'n5'],
      right: 'n4',
      moves: [fastUntil(happened({ type: 'election-started' })), halfway],
      goal: is('n4', { role: 'candidate', term: 3, votedFor: 'n4' }),
      seen: 'The timer of n4 ran out first. As a *candidate*, it votes for itself and sends *RequestVote*. The circles beside it count its votes. Each election begins a new *term*: the cluster was bootstrapped in term 1, n1 won term 2, and this is term 3.',
      pointers: [atNode('n4'), atMessage('n4', 'n2', 'RequestVote')],
    },
    {
      question: 'How many votes does n4 need, with its own?',
      answers: ['Two', 'Three', 'Four'],
      right: 'Three',
      moves: [until(leads('n4', 3)), halfway],
      goal: happened({ type: 'election-won', node: 'n4', term: 3, tally: 3 }),
      seen: 'Three of five are a *majority*, also called a *quorum*: more than half of all nodes, running or not. n4 does not wait for the fourth vote. Its first messages as the leader are on their way.',
      pointers: [atNode('n4', '3 votes were enough', 'good')],
    },
    {
      question: 'n1 restarts. What will it be?',
      answers: ['The leader again', 'A follower'],
      right: 'A follower',
      moves: [restart('n1'), fastUntil(follows('n1', 'n4'))],
      goal: all(leads('n4', 3), is('n1', { role: 'follower', term: 3 }), logsAgree, isQuiet),
      seen: 'Every node starts as a follower. n1 hears from n4, and takes its higher term. Click a node to see its term and its vote.',
      pointers: [atNode('n1', 'follows n4 in term 3')],
    },
  ],
  remember:
    'A node votes at most once in a term. It keeps its term and vote on its disk, so this holds after a restart too. A leader needs a majority, so a term never has two leaders.',
  source: { paper: '§5.1, §5.2' },
};
