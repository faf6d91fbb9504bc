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
  founded,
  halfway,
  paperCluster,
  restart,
  timers,
  until,
  wait,
} from '../../scripts/moves.js';
import { scriptSpeeds } from '../../scripts/progress.js';
import type { Condition } from '../../scripts/scripted-simulation.js';
import { atMessage, atNode, atTimer, type Lesson, right, t } from '../lesson.js';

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
  title: t('Elect a leader', 'Einen Leader wählen'),
  setup: paperCluster(5),
  shows: ['roles', 'terms', 'timers', 'votes'],
  steps: [
    {
      moves: [founded],
      goal: all(leads('n1', 2), ...followers.map((id) => follows(id, 'n1'))),
      seen: t(
        'How do nodes choose a leader? This cluster has five. n1 leads, and the others are *followers*. The arc around each follower is a timer.',
        'Wie wählen Knoten einen Leader? Dieser Cluster hat fünf. n1 führt, die anderen sind *Follower*. Der Bogen um jeden Follower ist ein Timer.',
      ),
      pointers: [atTimer('n2', t('election timer', 'Wahl-Timer'))],
      shows: beforeTheElection,
    },
    {
      button: t('Let time pass', 'Zeit laufen lassen'),
      moves: [
        fastUntil(not(isQuiet)),
        until(isQuiet),
        fastUntil(isQuiet, timersDiffer),
        fastUntil(not(isQuiet)),
        halfway,
      ],
      goal: all(leads('n1', 2), timersDiffer),
      seen: t(
        'The leader sends *heartbeats* to show that it is alive. Each one restarts the timer of a follower, with a new *random* length between 500 and 1000 ms.',
        'Der Leader zeigt mit *Heartbeats*, dass er läuft. Jeder startet den Timer eines Followers neu, mit einer neuen *zufälligen* Länge zwischen 500 und 1000 ms.',
      ),
      pointers: [
        atMessage('n1', 'n2', t('heartbeat', 'Heartbeat')),
        atTimer('n4', t('random length', 'zufällige Länge')),
      ],
      shows: beforeTheElection,
    },
    {
      button: t('Crash the leader', 'Leader abstürzen lassen'),
      moves: [
        until(isQuiet),
        crash('n1'),
        timers({ n2: 834, n3: 968, n4: 541, n5: 707 }),
        wait(300, scriptSpeeds.fast),
      ],
      goal: all(isDown('n1'), noLeader, timersDiffer),
      seen: t(
        'No heartbeat arrives any more, so the timers run down.',
        'Es kommt kein Heartbeat mehr, also laufen die Timer ab.',
      ),
      pointers: followers.map((id) => atTimer(id)),
      shows: beforeTheElection,
    },
    {
      question: t('Which node will start an election?', 'Welcher Knoten beginnt eine Wahl?'),
      answers: [t('n2', 'n2'), t('n3', 'n3'), right(t('n4', 'n4')), t('n5', 'n5')],
      moves: [fastUntil(happened({ type: 'election-started' })), halfway],
      goal: is('n4', { role: 'candidate', term: 3, votedFor: 'n4' }),
      seen: t(
        'The timer of n4 ran out first. n4 is now a *candidate*: it votes for itself, and sends *RequestVote* to the others. Each election begins a new, numbered *term*. This is term 3.',
        'Der Timer von n4 lief zuerst ab. n4 ist jetzt *Kandidat*: Er stimmt für sich und sendet den anderen *RequestVote*. Jede Wahl beginnt einen neuen, nummerierten *Term*. Dies ist Term 3.',
      ),
      pointers: [atNode('n4'), atMessage('n4', 'n2', t('RequestVote', 'RequestVote'))],
    },
    {
      question: t(
        'How many votes does n4 need, with its own?',
        'Wie viele Stimmen braucht n4, mit seiner eigenen?',
      ),
      answers: [t('Two', 'Zwei'), right(t('Three', 'Drei')), t('Four', 'Vier')],
      moves: [until(leads('n4', 3)), halfway],
      goal: happened({ type: 'election-won', node: 'n4', term: 3, tally: 3 }),
      seen: t(
        'Three of five are a *majority*: more than half of all nodes, running or not. n4 leads as soon as it has three votes, and does not wait for the fourth.',
        'Drei von fünf sind eine *Mehrheit*: mehr als die Hälfte aller Knoten, ob sie laufen oder nicht. n4 führt, sobald er drei Stimmen hat, und wartet nicht auf die vierte.',
      ),
      pointers: [atNode('n4', t('3 votes were enough', '3 Stimmen genügten'), 'good')],
    },
    {
      question: t('n1 restarts. What will it be?', 'n1 startet neu. Was wird er sein?'),
      answers: [t('The leader again', 'Wieder Leader'), right(t('A follower', 'Follower'))],
      moves: [restart('n1'), fastUntil(follows('n1', 'n4'))],
      goal: all(leads('n4', 3), is('n1', { role: 'follower', term: 3 }), logsAgree, isQuiet),
      seen: t(
        'Every node starts as a follower. n1 hears from n4, and takes over its higher term.',
        'Jeder Knoten startet als Follower. n1 hört von n4 und übernimmt dessen höheren Term.',
      ),
      pointers: [atNode('n1', t('follows n4 in term 3', 'folgt n4 in Term 3'))],
    },
  ],
  remember: t(
    'A node votes at most once in a term, and a leader needs a majority. So a term never has two leaders.',
    'Ein Knoten stimmt pro Term höchstens einmal, und ein Leader braucht eine Mehrheit. Deshalb hat ein Term nie zwei Leader.',
  ),
  source: { paper: '§5.1, §5.2' },
};
