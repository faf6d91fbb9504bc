import { expect, test } from 'vitest';
import type { NodeLog } from '../../../history/logs/node-log.js';
import { cellOf, keepsTime, markOf, summaryOf } from './log-cells.js';

const log = (changes: Partial<NodeLog>): NodeLog => ({
  id: 'n1',
  first: 3,
  last: 8,
  snapshot: 2,
  commit: 6,
  applied: 5,
  configurations: new Map([[4, 'configuration']]),
  runs: [
    [3, 5, 1],
    [6, 8, 2],
  ],
  ...changes,
});
const cells = (one: NodeLog, leader: NodeLog | null, end: number) =>
  Array.from({ length: 10 }, (_, at) => cellOf(one, leader, end, at + 1));

test('an entry is compacted, applied, committed, not committed or missing', () => {
  expect(cells(log({}), log({}), 9)).toEqual([
    ...['compacted', 'compacted', 'applied', 'applied', 'applied', 'committed'],
    ...['uncommitted', 'uncommitted', 'missing', 'unwritten'],
  ]);
});

test('what differs from the leader conflicts, unless it is committed', () => {
  const leader = log({
    runs: [
      [3, 6, 1],
      [7, 8, 3],
    ],
  });
  expect(cells(log({ commit: 5 }), leader, 8).slice(5, 8)).toEqual([
    ...['conflicting', 'conflicting', 'conflicting'],
  ]);
  expect(cells(log({}), leader, 8)[5]).toBe('committed');
});

test('entries behind the end of the leader conflict if an earlier entry does', () => {
  const leader = log({
    last: 7,
    runs: [
      [3, 6, 1],
      [7, 7, 3],
    ],
  });
  expect(cells(log({ commit: 5 }), leader, 8)[7]).toBe('conflicting');
  expect(cells(log({ commit: 5 }), log({ last: 7 }), 8)[7]).toBe('uncommitted');
});

test('without a known term or a leader, no entry conflicts', () => {
  const other = log({ runs: [[8, 8, 3]], commit: 5 });
  expect(cells(log({ commit: 5 }), other, 8)[6]).toBe('uncommitted');
  expect(cells(log({ commit: 5 }), null, 8)[6]).toBe('uncommitted');
});

test("configurations are marked, and the entry that begins a leader's term", () => {
  const marks = [3, 4, 5, 6, 7].map((index) => markOf(log({}), index));
  expect(marks).toEqual([null, 'configuration', null, 'no-op', null]);
});

test('a write in a session is shown as a command, and not as the clock', () => {
  const clock = {
    index: 7,
    term: 2,
    type: 'session',
    bytes: 9,
    command: null,
    text: null,
  } as const;
  const command = { operation: 'set', key: 'colour', preview: 'red' } as const;
  const entries = [clock, { ...clock, command }, { ...clock, text: 'renew lease 3' }];
  expect(entries.map((entry) => markOf(log({}), 7, entry))).toEqual(['session', null, null]);
});

const described = { index: 9, term: 3, type: 'session', bytes: 1, command: null } as const;

test.each([
  ['state', ['add (2 times), take'], false, 'add (2 times), take'],
  ['batch', ['a', 'users/12345/name'], true, 'a, …12345/name, …'],
  ['acquire', ['a: b'], false, 'lock a: b'],
  ['grant-lease', [], false, 'lease'],
  ['of-a-later-version', [], false, 'of-a-later-version'],
])('the square of an entry of the kind %s names its subject', (kind, names, more, summary) => {
  expect(summaryOf({ ...described, text: 'any', subject: { kind, names, more } })).toBe(summary);
});

test('a renewal is folded by its kind, and a recorded entry without one shows its text', () => {
  const older = { ...described, text: 'renew lease 3' };
  const subject = { kind: 'renew-lease', names: [], more: false };
  expect([keepsTime({ ...older, subject }), keepsTime(older)]).toEqual([true, false]);
  expect(summaryOf(older)).toBe('renew lease 3');
});

test.each([
  ['txn', ['app/queues/mail/v1/jobs/7', 'app/queues/mail/v1/bell'], 'mail job'],
  ['txn', ['bullmq/v1/receipts/x', 'bullmq/v1/queues/bull:thumbs/jobs/7'], 'thumbs job'],
  ['txn', ['orders/7', 'queues/mail/v1/jobs/7'], 'orders/7, mail job'],
  ['batch', ['queues/mail/v1/jobs/7'], 'mail job, …'],
  ['txn', ['bullmq/v1/clients/bull:thumbs/worker/x'], 'BullMQ'],
])('the square of a %s with the keys %j names the queue', (kind, names, summary) => {
  const subject = { kind, names, more: true };
  expect(summaryOf({ ...described, text: 'any', subject })).toBe(summary);
});
