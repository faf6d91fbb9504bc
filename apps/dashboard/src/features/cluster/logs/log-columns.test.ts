import type { LogEntry } from '@quorate/contract';
import { expect, test } from 'vitest';
import { type NodeLog, termAt } from '../../../history/logs/node-log.js';
import type { Run } from '../../../history/logs/runs.js';
import { EntryContents } from './entry-contents.svelte.js';
import { columnsOf } from './log-columns.js';

function log(...runs: Run[]): NodeLog {
  const last = runs.at(-1)![1];
  const indexes = { first: 1, last, snapshot: 0, commit: last, applied: last };
  return { id: 'n1', ...indexes, configurations: new Map(), runs };
}

const clock = (from: number, to: number, term = 1): LogEntry[] =>
  Array.from({ length: to - from + 1 }, (_, at) => {
    return { index: from + at, term, type: 'session', bytes: 9, command: null, text: null };
  });
const write = (index: number, term = 1) => [{ ...clock(index, index, term)[0]!, text: 'a write' }];

/** The last four columns, after these pages have been read. */
function shown(logs: NodeLog[], ...pages: LogEntry[][]): string {
  const contents = new EntryContents();
  for (const page of pages) contents.add(page, 0);
  const end = Math.max(...logs.map(({ last }) => last));
  return columnsOf(logs, end, 4, (one, index) => contents.foldStart(index, termAt(one, index)!))
    .map(({ from, to }) => (from === to ? from : `${from}-${to}`))
    .join(' ');
}

test('entries of the clock take one column, in whatever order they are read', () => {
  const pages = [clock(1_001, 1_500), clock(3, 500), write(2), clock(400, 1_000), write(1)];
  expect(shown([log([1, 1_500, 1])], ...pages)).toBe('1 2 3-1500 1501');
});

test('a few new entries extend a fold until one of them is known to be a write', () => {
  const logs = [log([1, 22, 1])];
  expect(shown(logs, write(1), clock(2, 20))).toBe('1 2-22 23 24');
  expect(shown(logs, write(1), clock(2, 20), write(21))).toBe('1 2-20 21 22');
});

test('a fold hides no write that only a former leader has', () => {
  const logs = [log([1, 1, 1], [2, 30, 2]), log([1, 9, 1])];
  expect(shown(logs, clock(2, 30, 2), clock(1, 4), write(5), clock(6, 9))).toBe('1 2-4 5 6-30');
});
