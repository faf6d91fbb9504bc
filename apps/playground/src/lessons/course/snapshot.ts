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
  bootstrapped,
  halfway,
  paperCluster,
  restart,
  until,
  wait,
  write,
} from '../../scripts/moves.js';
import type { Condition } from '../../scripts/scripted-simulation.js';
import { atEntry, type Lesson } from '../lesson.js';

const isOnItsWay: Condition = ({ links }) =>
  links.messages.some(
    ({ message, lostAt }) => message.type === 'snapshot-request' && lostAt === null,
  );

export const snapshot: Lesson = {
  id: 'snapshot',
  title: 'Log compaction',
  setup: paperCluster(3, { limits: { trailingEntries: 0 } }),
  shows: ['roles', 'values', 'logs'],
  steps: [
    {
      moves: [
        bootstrapped,
        crash('n3'),
        commit('n1', 'red'),
        commit('n1', 'green'),
        commit('n1', 'blue'),
      ],
      goal: all(isDown('n3'), committedOn('blue', 'n1', 'n2'), isQuiet),
      seen: 'n3 is down and has missed three writes of the same key. A log cannot grow for ever, so n1 will now discard the entries that it has applied.',
      pointers: atEntry(['n3'], 2, '3 entries behind'),
    },
    {
      question: 'Then n3 restarts. How does it catch up?',
      answers: ['n2 sends entries', 'n1 sends its data', 'It cannot'],
      right: 'n1 sends its data',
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
      seen: 'Before it discarded the entries, n1 saved its state machine as a *snapshot*. Only the leader sends entries, and it no longer has these. So it sends the snapshot.',
      pointers: [
        { kind: 'message', from: 'n1', to: 'n3', type: 'snapshot-request' },
        ...atEntry(['n1'], 5, 'keeps only “blue”'),
      ],
    },
    {
      button: 'Deliver it, then write “pink”',
      moves: [
        until(happened({ type: 'snapshot-installed', node: 'n3', index: 5 })),
        write('n1', 'pink'),
      ],
      goal: all(committedOn('pink', 'n1', 'n2', 'n3'), storedOn('red', 'n2')),
      seen: 'n3 has replaced its data and its log by the snapshot, without ever seeing “red” or “green”. New entries follow as usual.',
      pointers: atEntry(['n3'], 6, 'caught up', 'good'),
    },
  ],
  remember:
    'A snapshot replaces committed entries by their result. A follower gets one when the leader has discarded what it needs.',
  source: { paper: '§7' },
};
