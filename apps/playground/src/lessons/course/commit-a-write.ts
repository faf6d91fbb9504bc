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
  founded,
  halfway,
  loseEntriesTo,
  loseNothing,
  paperCluster,
  write,
} from '../../scripts/moves.js';
import { atEntry, atMessage, type Lesson, no, right, t, writer, yes } from '../lesson.js';

export const commitAWrite: Lesson = {
  id: 'commit-a-write',
  title: t('Commit a write', 'Einen Wert committen'),
  setup: paperCluster(3),
  shows: ['roles', 'terms', 'values', 'logs'],
  steps: [
    {
      moves: [founded],
      goal: all(logsAgree, is('n1', { lastIndex: 2 })),
      seen: t(
        'Each node has a *log*: a numbered list of changes, called *entries*. Entry 1 names the members. Entry 2 is a *no-op*, the empty entry with which each leader begins.',
        'Jeder Knoten hat ein *Log*: eine nummerierte Liste von Änderungen, den *Einträgen*. Eintrag 1 nennt die Mitglieder. Eintrag 2 ist ein *No-op*, der leere Eintrag, mit dem jeder Leader beginnt.',
      ),
      pointers: atEntry(['n1', 'n2', 'n3'], 2, t('three equal logs', 'drei gleiche Logs')),
    },
    {
      button: t('Write “red”', '„red“ schreiben'),
      moves: [write('n1', 'red'), halfway],
      goal: all(storedOn('red', 'n1'), isWaiting('red')),
      seen: t(
        'The leader appends “red” to its log, with the present term, and sends it to the followers in a message called *AppendEntries*. No node has changed its value yet.',
        'Der Leader hängt „red“ mit dem jetzigen Term an sein Log an und sendet es den Followern in einer Nachricht namens *AppendEntries*. Noch hat kein Knoten seinen Wert geändert.',
      ),
      pointers: [
        ...atEntry(['n1'], 3, t('on 1 of 3', 'auf 1 von 3')),
        atMessage('n1', 'n2', t('AppendEntries', 'AppendEntries')),
        atMessage('n1', 'n3'),
      ],
      clients: [writer('n1', 'red', 'waiting')],
    },
    {
      question: t(
        'The message to n3 gets lost. Does the write succeed without n3?',
        'Die Nachricht an n3 geht verloren. Gelingt das Schreiben ohne n3?',
      ),
      answers: [right(yes), no],
      moves: [loseEntriesTo('n3')],
      goal: all(
        storedOn('red', 'n1', 'n2'),
        committedOn('red', 'n1'),
        hasValue('red', 'n1'),
        succeeded('red'),
      ),
      seen: t(
        'n2 has confirmed the entry, so a majority stores it. It is *committed*: it will never be lost. So far only n1 knows that. It *applies* the entry to its value, and answers the client.',
        'n2 hat den Eintrag bestätigt, also speichert ihn eine Mehrheit. Er ist *committet*: Er geht nie mehr verloren. Das weiß bisher nur n1. Er *wendet* den Eintrag auf seinen Wert *an* und antwortet dem Client.',
      ),
      pointers: atEntry(
        ['n2', 'n1'],
        3,
        t('on 2 of 3: committed', 'auf 2 von 3: committet'),
        'good',
      ),
      clients: [writer('n1', 'red', 'done')],
    },
    {
      question: t('Who sends “red” to n3 again?', 'Wer sendet „red“ noch einmal an n3?'),
      answers: [t('The client', 'Der Client'), t('n2', 'n2'), right(t('The leader', 'Der Leader'))],
      moves: [loseNothing],
      goal: all(leads('n1', 2), committedOn('red', 'n1', 'n2', 'n3'), logsAgree),
      seen: t(
        'The leader repeats an entry until every follower has it. Its messages also say which entries are committed.',
        'Der Leader wiederholt einen Eintrag, bis jeder Follower ihn hat. Seine Nachrichten sagen auch, welche Einträge committet sind.',
      ),
      pointers: atEntry(['n3'], 3, t('sent again', 'erneut gesendet'), 'good'),
    },
  ],
  remember: t(
    'An entry is committed when the leader that created it has stored it on a majority. Only then is it applied to the data.',
    'Ein Eintrag ist committet, wenn der Leader, der ihn erzeugt hat, ihn auf einer Mehrheit gespeichert hat. Erst dann wird er auf die Daten angewendet.',
  ),
  source: { paper: '§5.3' },
};
