import {
  all,
  committedOn,
  hasValue,
  is,
  isWaiting,
  leads,
  logsAgree,
  storedOn,
  succeeded,
} from '../../scripts/conditions.js';
import {
  bootstrapped,
  halfway,
  loseEntriesTo,
  loseNothing,
  paperCluster,
  write,
} from '../../scripts/moves.js';
import { atEntry, atMessage, type Lesson, no, writer, yes } from '../lesson.js';

export const commitAWrite: Lesson = {
  id: 'commit-a-write',
  title: 'Log replication',
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'values', 'logs'],
  steps: [
    {
      moves: [bootstrapped],
      goal: all(logsAgree, is('n1', { lastIndex: 2 })),
      seen: 'Each node has a *log*: a list of changes, called *entries*. The number of an entry is its *index*. Entry 1 names the members. Entry 2 is a *no-op*, the empty entry with which each leader begins.',
      pointers: atEntry(['n1', 'n2', 'n3'], 2, 'three equal logs'),
    },
    {
      button: 'Write “red”',
      moves: [write('n1', 'red'), halfway],
      goal: all(storedOn('red', 'n1'), isWaiting('red')),
      seen: 'The leader appends “red” to its log, with the present term, and sends it in a message called *AppendEntries*. No node changes its value yet. The box stays dashed until its node knows that the entry is safe.',
      pointers: [
        ...atEntry(['n1'], 3, 'on 1 of 3'),
        atMessage('n1', 'n2', 'AppendEntries'),
        atMessage('n1', 'n3'),
      ],
      clients: [writer('n1', 'red', 'waiting')],
    },
    {
      question: 'The message to n3 gets lost. Does the write succeed without n3?',
      answers: [yes, no],
      right: yes,
      moves: [loseEntriesTo('n3')],
      goal: all(
        storedOn('red', 'n1', 'n2'),
        committedOn('red', 'n1'),
        hasValue('red', 'n1'),
        succeeded('red'),
      ),
      seen: 'A majority stores the entry, so it is *committed*: it will never be lost. n1 raises its *commit index* to 3, *applies* the entry to its value, and replies. n2 does not know this yet, so its box is still dashed.',
      pointers: atEntry(['n2', 'n1'], 3, 'on 2 of 3: committed', 'good'),
      clients: [writer('n1', 'red', 'done')],
    },
    {
      question: 'Who sends “red” to n3 again?',
      answers: ['The client', 'n2', 'The leader'],
      right: 'The leader',
      moves: [loseNothing],
      goal: all(leads('n1', 2), hasValue('red', 'n1', 'n2', 'n3'), logsAgree),
      seen: 'The leader repeats an entry until every follower has it. Its messages also carry its commit index, so the followers apply the entry too.',
      pointers: atEntry(['n3'], 3, 'sent again', 'good'),
    },
  ],
  remember:
    'An entry is committed when the leader that created it has stored it on a majority. Each node applies the committed entries in order to its data, the *state machine*. So all nodes reach the same state.',
  source: { paper: '§5.3' },
};
