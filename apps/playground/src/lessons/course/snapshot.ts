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
  wait,
  write,
} from '../../scripts/moves.js';
import type { Condition } from '../../scripts/scripted-simulation.js';
import { atEntry, type Lesson, right, t } from '../lesson.js';

const isOnItsWay: Condition = ({ links }) =>
  links.messages.some(
    ({ message, lostAt }) => message.type === 'snapshot-request' && lostAt === null,
  );

export const snapshot: Lesson = {
  id: 'snapshot',
  title: t('Catch up by snapshot', 'Mit einem Snapshot aufholen'),
  setup: paperCluster(3, { limits: { trailingEntries: 0 } }),
  shows: ['roles', 'values', 'logs'],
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
        'n3 is down and has missed three writes of the same key. A log cannot grow for ever, so a node can save its present data as a *snapshot* and discard the entries.',
        'n3 ist ausgefallen und hat drei Werte desselben Schlüssels verpasst. Ein Log kann nicht ewig wachsen. Deshalb kann ein Knoten seine Daten als *Snapshot* speichern und die Einträge verwerfen.',
      ),
      pointers: atEntry(['n3'], 2, t('3 entries behind', '3 Einträge zurück')),
    },
    {
      question: t(
        'n1 does that, and then n3 restarts. What does n3 get?',
        'n1 tut das, dann startet n3 neu. Was bekommt n3?',
      ),
      answers: [
        t('The entries of n2', 'Die Einträge von n2'),
        right(t('The snapshot', 'Den Snapshot')),
      ],
      moves: [
        call('snapshot', 'n1', 'POST /snapshot'),
        wait(80),
        restart('n3'),
        fastUntil(isOnItsWay),
        halfway,
      ],
      goal: all(
        happened({ type: 'log-compacted', node: 'n1', upTo: 5 }),
        isOnItsWay,
        is('n3', { lastIndex: 2 }),
      ),
      seen: t(
        'Only the leader sends entries, and it no longer has these. So it sends its snapshot.',
        'Nur der Leader sendet Einträge, und diese hat er nicht mehr. Also sendet er seinen Snapshot.',
      ),
      pointers: [
        { kind: 'message', from: 'n1', to: 'n3', type: 'snapshot-request' },
        ...atEntry(['n1'], 5, t('keeps only “blue”', 'enthält nur „blue“')),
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
