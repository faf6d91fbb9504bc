import { test as prop, runs } from '@quorate/test-kit/properties';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Recorded } from '../../../test/recorded.js';
import { status } from '../../../test/fixtures.js';
import { beginsTerm, logsOf, termAt } from './node-log.js';
import { type Run, runAt } from './runs.js';

/** A write: so many entries in this term, behind what is kept of the log when `cut` are taken off. */
const writes = fc.array(
  fc.record({
    cut: fc.integer({ min: 0, max: 4 }),
    entries: fc.integer({ min: 1, max: 5 }),
    newTerm: fc.boolean(),
    later: fc.integer({ min: 0, max: 2 }),
  }),
  { minLength: 1, maxLength: 300, size: 'max' },
);

prop.prop([writes], { numRuns: runs(20) })(
  'at any time the log is what all writes up to then have made of it',
  (given) => {
    const recorded = new Recorded(['n1']);
    const log = recorded.history.nodes.get('n1')!.log;
    let terms: number[] = [];
    let term = 1;
    let ms = 0;
    const model = new Map<number, number[]>();
    for (const { cut, entries, newTerm, later } of given) {
      if (newTerm) term += 1;
      ms += later;
      terms = terms.slice(0, Math.max(0, terms.length - cut));
      const from = terms.length + 1;
      const run: Run = [from, from + entries - 1, term];
      recorded.trace('n1', ms, { kind: 'log', whole: false, runs: [[...run]] });
      terms = [...terms, ...Array.from({ length: entries }, () => term)];
      model.set(ms, terms);
    }
    for (const [at, expected] of model) {
      const runs = log.at(recorded.t(at)) ?? [];
      expect(expected.map((_, place) => runAt(runs, place + 1)?.[2])).toEqual(expected);
      expect(runAt(runs, expected.length + 1)).toBeNull();
    }
  },
);

const logOf = (recorded: Recorded, ms: number) =>
  logsOf(recorded.history, recorded.history.viewAt(recorded.t(ms)))[1]!;

test('entries that are missing in the trace have the term of those around them', () => {
  const recorded = new Recorded();
  recorded.trace('n2', 0, { kind: 'log', whole: false, runs: [[1, 2, 1]] });
  recorded.trace('n2', 1, { kind: 'log', whole: false, runs: [[5, 6, 1]] });
  recorded.trace('n2', 2, { kind: 'log', whole: false, runs: [[9, 9, 2]] });
  const runs = recorded.history.nodes.get('n2')!.log.at(recorded.t(2));
  expect(runs).toEqual([
    [1, 6, 1],
    [9, 9, 2],
  ]);
});

test('a record with the whole log replaces the known log', () => {
  const recorded = new Recorded();
  recorded.trace('n2', 0, { kind: 'log', whole: false, runs: [[1, 10, 1]] });
  recorded.trace('n2', 1, { kind: 'log', whole: true, runs: [[8, 9, 2]] });
  expect(recorded.history.nodes.get('n2')!.log.at(recorded.t(1))).toEqual([[8, 9, 2]]);
});

test('without a trace, last index and last term come from the status', () => {
  const log = logOf(new Recorded(), 0);
  expect([log.first, log.last, log.commit]).toEqual([1, 10, 10]);
  expect([9, 10, 11].map((index) => termAt(log, index))).toEqual([null, 3, null]);
});

test.each([
  { firstIndex: 0, snapshotIndex: 10, first: 11 },
  { firstIndex: 3, snapshotIndex: 10, first: 3 },
  { firstIndex: 9, snapshotIndex: 4, first: 5 },
])(
  'with first index $firstIndex and a snapshot at $snapshotIndex, the log begins at $first',
  ({ first, ...indexes }) => {
    expect(logOf(new Recorded().frame('n2', 5, status('n2', indexes)), 5).first).toBe(first);
  },
);

test('entries in a snapshot have no known term', () => {
  const recorded = new Recorded();
  recorded.trace('n2', 0, { kind: 'log', whole: true, runs: [[1, 10, 3]] });
  recorded.frame('n2', 5, status('n2', { firstIndex: 8, snapshotIndex: 7 }));
  expect([7, 8].map((index) => termAt(logOf(recorded, 5), index))).toEqual([null, 3]);
});

test("the first entry of a term is the leader's no-op", () => {
  const recorded = new Recorded();
  const runs: [number, number, number][] = [
    [1, 6, 2],
    [7, 10, 3],
  ];
  recorded.trace('n2', 0, { kind: 'log', whole: true, runs });
  const log = logOf(recorded, 0);
  expect([1, 6, 7, 8].map((index) => beginsTerm(log, index))).toEqual([false, false, true, false]);
});

test('every configuration entry is known until it is removed from the log', () => {
  const recorded = new Recorded();
  for (const [index, outgoing] of [
    [8, []],
    [9, null],
  ] as const) {
    recorded.event('n2', index, 'configuration-changed', {
      configuration: { index, members: [], outgoing },
      committed: false,
    });
  }
  recorded.event('n2', 20, 'log-truncated', { from: 9, to: 10, term: 3 });
  const kindsAt = (ms: number) =>
    [8, 9].map((index) => logOf(recorded, ms).configurations.get(index));
  expect(kindsAt(10)).toEqual(['joint', 'configuration']);
  expect(kindsAt(20)).toEqual(['joint', undefined]);
});
