import {
  all,
  committedOn,
  happened,
  is,
  isDown,
  isQuiet,
  storedOn,
} from '../../scripts/conditions.js';
import {
  call,
  commit,
  crash,
  fastUntil,
  founded,
  halfway,
  paperCluster,
  restart,
  until,
  write,
} from '../../scripts/moves.js';
import type { Condition } from '../../scripts/script.js';
import { atEntry, type Lesson, right, t } from '../lesson.js';

const isOnItsWay: Condition = ({ links }) =>
  links.messages.some(
    ({ message, lostAt }) => message.type === 'snapshot-request' && lostAt === null,
  );

export const snapshot: Lesson = {
  id: 'snapshot',
  title: t('Catch up by snapshot', 'Mit einem Snapshot aufholen'),
  setup: paperCluster(3, { limits: { trailingEntries: 0 } }),
  steps: [
    {
      moves: [
        founded,
        crash('n3'),
        commit('n1', 'red'),
        commit('n1', 'green'),
        commit('n1', 'blue'),
      ],
      goal: all(isDown('n3'), committedOn('blue', 'n1', 'n2'), isQuiet),
      seen: t(
        'n3 is down and has missed three writes of the same key. A log cannot grow for ever, and only the last value still matters.',
        'n3 ist ausgefallen und hat drei Werte desselben Schlüssels verpasst. Ein Log kann nicht ewig wachsen, und nur der letzte Wert zählt noch.',
      ),
      pointers: atEntry(['n3'], 2, t('3 entries behind', '3 Einträge zurück')),
    },
    {
      button: t('Take a snapshot on n1', 'Snapshot auf n1 anlegen'),
      moves: [call('snapshot', 'n1', 'POST /snapshot'), halfway],
      goal: happened({ type: 'log-compacted', node: 'n1', upTo: 5 }),
      seen: t(
        'n1 has saved its present data as a *snapshot*, and has discarded entries 1 to 5. Each node does this by itself from time to time.',
        'n1 hat seine jetzigen Daten als *Snapshot* gespeichert und die Einträge 1 bis 5 verworfen. Das tut jeder Knoten von Zeit zu Zeit selbst.',
      ),
      pointers: atEntry(['n1'], 5, t('colour = blue', 'colour = blue')),
    },
    {
      question: t(
        'n3 restarts and needs entry 3. What does it get?',
        'n3 startet neu und braucht Eintrag 3. Was bekommt er?',
      ),
      answers: [
        t('The entries of n2', 'Die Einträge von n2'),
        right(t('The snapshot', 'Den Snapshot')),
      ],
      moves: [restart('n3'), fastUntil(isOnItsWay), halfway],
      goal: all(isOnItsWay, is('n3', { lastIndex: 2 })),
      seen: t(
        'Only the leader sends entries, and it no longer has these. So it sends its snapshot.',
        'Nur der Leader sendet Einträge, und diese hat er nicht mehr. Also sendet er seinen Snapshot.',
      ),
      pointers: [
        {
          kind: 'message',
          from: 'n1',
          to: 'n3',
          type: 'snapshot-request',
          label: t('snapshot up to entry 5', 'Snapshot bis Eintrag 5'),
        },
      ],
    },
    {
      button: t('Deliver it, then write “pink”', 'Zustellen, dann „pink“ schreiben'),
      moves: [
        until(happened({ type: 'snapshot-installed', node: 'n3', index: 5 })),
        write('n1', 'pink'),
      ],
      goal: all(committedOn('pink', 'n1', 'n2', 'n3'), storedOn('red', 'n2')),
      seen: t(
        'n3 has replaced its data and its log by the snapshot, without ever seeing “red” or “green”. New entries follow as usual.',
        'n3 hat Daten und Log durch den Snapshot ersetzt, ohne „red“ oder „green“ je zu sehen. Neue Einträge folgen wie gewohnt.',
      ),
      pointers: atEntry(['n3'], 6, t('caught up', 'aufgeholt'), 'good'),
    },
  ],
  remember: t(
    'A snapshot replaces committed entries by their result. A follower gets one when the leader has discarded what it needs.',
    'Ein Snapshot ersetzt committete Einträge durch ihr Ergebnis. Ein Follower bekommt ihn, wenn der Leader die nötigen Einträge verworfen hat.',
  ),
  source: { paper: '§7' },
};
