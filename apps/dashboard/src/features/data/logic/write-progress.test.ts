import { expect, test } from 'vitest';
import type { TraceRecord } from '@quorate/contract';
import { frame, leading, status } from '../../../../test/fixtures.js';
import { now, observedHistory } from '../../../../test/observed.js';
import type { History } from '../../../history/history.js';
import { type FollowedWrite, progressOf } from './write-progress.js';

const members = ['n1', 'n2', 'n3'];
const write = (changes: Partial<FollowedWrite> = {}): FollowedWrite => ({
  trace: 'w1',
  sentAt: now,
  answered: null,
  ...changes,
});

/** What a node's trace reports; its clock shows 0 when the page's shows `now`. */
function traced(history: History, node: string, ...records: TraceRecord[]): void {
  const one = frame(node === 'n1' ? leading() : status(node), `run-${node}`);
  const clock = { machine: 'traced', origin: 0 };
  history.take({ t: now, kind: 'frame', node, frame: { ...one, time: now, clock } });
  const batch = { run: `run-${node}`, dropped: 0, records };
  history.take({ t: now + 1, kind: 'trace', node, batch });
}

const placed = { kind: 'placed', at: 2, trace: 'w1', index: 11, term: 3 } as const;
const mark = (at: number, commit: number, applied: number) =>
  ({ kind: 'mark', at, last: 11, durable: 11, commit, applied }) as const;

function tracedHistory(): History {
  const history = observedHistory();
  traced(history, 'n1', placed, mark(3, 10, 10), mark(5, 11, 10), mark(6, 11, 11));
  traced(history, 'n2', mark(8, 11, 11));
  traced(history, 'n3', mark(9, 10, 10));
  return history;
}

test('a write without reports is only requested', () => {
  expect(progressOf(observedHistory(), write(), members, now + 100)).toEqual({
    accepted: null,
    committedAt: null,
    applied: [],
  });
});

test('a write with an index is accepted, but not committed', () => {
  const progress = progressOf(tracedHistory(), write(), members, now + 4);
  expect(progress).toEqual({
    accepted: { index: 11, term: 3, at: now + 2 },
    committedAt: null,
    applied: [],
  });
});

test('a committed entry of another term at the same index does not commit the write', () => {
  const progress = progressOf(tracedHistory(), write(), members, now + 100);
  expect(progress.committedAt).toBeNull();
});

test('a write is committed by its own leader, and applied by each node separately', () => {
  const history = tracedHistory();
  const ahead = frame(leading('n1', { commitIndex: 11, appliedIndex: 11 }), 'run-n1');
  history.take({ t: now + 20, kind: 'frame', node: 'n1', frame: ahead });
  expect(progressOf(history, write(), members, now + 100)).toEqual({
    accepted: { index: 11, term: 3, at: now + 2 },
    committedAt: now + 5,
    applied: [
      { node: 'n1', at: now + 6 },
      { node: 'n2', at: now + 8 },
    ],
  });
});

test("without traces, the node's answer proves the commit", () => {
  const history = observedHistory();
  const answered = { index: 10, term: 3, at: now + 7 };
  const progress = progressOf(history, write({ answered }), members, now + 100);
  expect(progress.accepted).toEqual(answered);
  expect(progress.applied.map(({ node }) => node)).toEqual(members);
});

test('a view of the past contains no later steps', () => {
  const answered = { index: 11, term: 3, at: now + 7 };
  expect(progressOf(tracedHistory(), write({ answered }), members, now + 1).accepted).toBeNull();
});
