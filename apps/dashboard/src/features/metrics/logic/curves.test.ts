import { expect, test } from 'vitest';
import { frame, leading, status } from '../../../../test/fixtures.js';
import { sample } from '../../../../test/heard.js';
import { History } from '../../../history/history.js';
import { clusterLine, csvOf, curvesOf, summariesOf, timesOf } from './curves.js';
import { definitions, measures } from './measures.js';

const selection = { quantile: 'p99', message: null } as const;

const leaderless = (...times: number[]) => ({ times, leaders: [] });

/** Adds samples with this rate of writes and of committed entries. */
function sampled(history: History, node: string, ...rates: [t: number, rate: number][]): History {
  for (const [t, rate] of rates) {
    const { log, writes } = sample();
    history.take({
      t,
      kind: 'metrics',
      node,
      sample: sample({ at: t, writes: { ...writes, rate }, log: { ...log, committed: rate } }),
    });
  }
  return history;
}

test('a span is divided at whole seconds, into a limited number of steps', () => {
  expect(timesOf({ from: 900, to: 4_100 }, 300)).toEqual([1_000, 2_000, 3_000, 4_000]);
  expect(timesOf({ from: 0, to: 600_000 }, 300)).toHaveLength(301);
  expect(timesOf({ from: 0, to: 600_001 }, 300).slice(0, 2)).toEqual([0, 3_000]);
});

test('a value is the latest sample since the previous time, or null without one', () => {
  const history = sampled(new History(), 'n1', [900, 5], [1_950, 7], [5_900, 9]);
  const { byNode } = curvesOf(
    history,
    'writes',
    ['n1', 'n2'],
    leaderless(1_000, 2_000, 3_000, 4_000, 6_000),
    selection,
  );
  expect(byNode.get('n1')).toEqual([5, 7, 7, null, 9]);
  expect(byNode.get('n2')).toEqual([null, null, null, null, null]);
});

test('the cluster adds up the writes, and takes no rate of commits from a node that catches up', () => {
  const history = sampled(new History(), 'n1', [900, 20_000], [1_900, 7]);
  sampled(history, 'n2', [900, 1], [1_900, 30_000]);
  const period = { times: [1_000, 2_000], leaders: ['n1', 'n1'] };
  const linesOf = (measure: 'writes' | 'committed') =>
    Object.fromEntries(curvesOf(history, measure, ['n2'], period, selection).byNode);
  expect(linesOf('writes')).toEqual({ [clusterLine]: [20_001, 30_007], n2: [1, 30_000] });
  expect(linesOf('committed')).toEqual({ [clusterLine]: [null, 7], n2: [null, null] });
});

test("the lag is what the leader reports, however old the follower's own report is", () => {
  const history = new History();
  history.take({
    t: 1_000,
    kind: 'frame',
    node: 'n1',
    frame: frame(leading('n1', { commitIndex: 12 })),
  });
  history.take({
    t: 1_000,
    kind: 'frame',
    node: 'n2',
    frame: frame(status('n2', { commitIndex: 9 })),
  });
  const { byNode } = curvesOf(history, 'lag', ['n1', 'n2'], leaderless(1_500, 9_000), selection);
  expect([byNode.get('n1'), byNode.get('n2')]).toEqual([
    [0, null],
    [2, null],
  ]);
});

test('a sample from before the page was opened fills its whole period', () => {
  const history = new History();
  history.take({ t: 6_500, kind: 'metrics', node: 'n1', sample: sample({ overMs: 5_000 }) });
  const { byNode } = curvesOf(
    history,
    'writes',
    ['n1'],
    leaderless(1_000, 2_000, 6_000),
    selection,
  );
  expect(byNode.get('n1')).toEqual([null, 100, 100]);
});

test('every metric can be read from a sample', () => {
  for (const measure of measures) {
    if (measure === 'lag') continue;
    expect([measure, typeof definitions[measure].read(sample(), selection)]).toEqual([
      measure,
      'number',
    ]);
  }
});

test('messages can be counted by type', () => {
  const sent = sample({ sent: { heartbeat: 3, 'append-request': 4 } });
  expect(definitions.sent.read(sent, selection)).toBe(7);
  expect(definitions.sent.read(sent, { ...selection, message: 'heartbeat' })).toBe(3);
  expect(definitions.sent.read(sent, { ...selection, message: 'vote-request' })).toBe(0);
});

test('a line of a chart has a summary, and can be exported as CSV', () => {
  const curves = {
    unit: 'entries' as const,
    times: [0, 1_000],
    byNode: new Map([
      ['n1', [3, null]],
      ['n2', [1, 2]],
    ]),
  };
  expect(summariesOf(curves)).toEqual([
    { node: 'n1', last: 3, lowest: 3, median: 3, highest: 3 },
    { node: 'n2', last: 2, lowest: 1, median: 1, highest: 2 },
  ]);
  expect(csvOf(new Map([['lag', curves]]))).toBe(
    'time,lag n1,lag n2\r\n1970-01-01T00:00:00.000Z,3,1\r\n1970-01-01T00:00:01.000Z,,2\r\n',
  );
});
