import { expect, test } from 'vitest';
import type { NodeLog } from '../../../history/logs/node-log.js';
import { cellOf, markOf, summaryOf } from './log-cells.js';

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

test.each([
  ['stock: add (2 times), take', 'add (2 times), take'],
  ['locks: releaseSeat', 'releaseSeat'],
  ["transaction: set 'a'", 'a'],
  [
    "batch: set 'a', transaction (remove 'b'), set 'users/12345/name' and 2 more",
    'a, b, …12345/name, …',
  ],
  ["acquire the lock 'a: b' with lease 7", 'lock a: b'],
])('the square of the entry "%s" shows "%s"', (text, summary) => {
  expect(summaryOf({ index: 9, term: 3, type: 'session', bytes: 1, command: null, text })).toBe(
    summary,
  );
});
