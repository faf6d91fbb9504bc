import { expect, test } from 'vitest';
import { frame, leading, status } from '../../../../test/fixtures.js';
import { sample } from '../../../../test/heard.js';
import { History } from '../../../history/history.js';
import { curvesOf, timesOf } from './curves.js';
import { measures, memory } from './measures.js';

const named = (name: string) => measures.find((measure) => measure.name === name)!;

/** Adds samples with this rate of writes. */
function sampled(history: History, node: string, ...rates: [t: number, rate: number][]): History {
  for (const [t, rate] of rates) {
    const { writes } = sample();
    history.take({
      t,
      kind: 'metrics',
      node,
      sample: sample({ at: t, writes: { ...writes, rate } }),
    });
  }
  return history;
}

test('a span is divided at whole seconds, into a limited number of steps', () => {
  expect(timesOf({ from: 900, to: 4_100 }, 300)).toEqual([1_000, 2_000, 3_000, 4_000]);
  expect(timesOf({ from: 0, to: 600_000 }, 300)).toHaveLength(301);
  expect(timesOf({ from: 0, to: 600_001 }, 300).slice(0, 2)).toEqual([0, 3_000]);
});

test('a sample that comes a little late leaves no hole, but a missing one does', () => {
  const history = sampled(new History(), 'n1', [900, 5], [1_950, 7], [5_900, 9]);
  const { byNode } = curvesOf(history, named('Writes'), [1_000, 2_000, 3_000, 4_000, 6_000]);
  expect(byNode.get('n1')).toEqual([5, 7, 7, null, 9]);
});

test('a long step has the mean throughput of its samples, and their highest failures and latency', () => {
  const history = new History();
  for (let t = 1_000; t <= 8_000; t += 1_000) {
    const writes =
      t === 2_000
        ? { rate: 40, failed: 5, latency: { p50: 200, p99: 400 } }
        : { rate: 0, failed: 0, latency: { p50: null, p99: null } };
    history.take({ t, kind: 'metrics', node: 'n1', sample: sample({ at: t, writes }) });
  }
  const lineOf = (name: string) => curvesOf(history, named(name), [4_000, 8_000]).cluster;
  expect(lineOf('Writes')).toEqual([10, 0]);
  expect(lineOf('Overloaded or failed')).toEqual([5, 0]);
  expect(lineOf('Write latency')).toEqual([400, null]);
});

test('a sample counts in a mean by the length of its period', () => {
  const history = new History();
  const idle = sample({ at: 5_000, overMs: 5_000, writes: { ...sample().writes, rate: 0 } });
  history.take({ t: 5_000, kind: 'metrics', node: 'n1', sample: idle });
  sampled(history, 'n1', [6_000, 60]);
  expect(curvesOf(history, named('Writes'), [6_000, 12_000]).cluster[0]).toBe(10);
});

test('a long step has the highest lag that the leader reported in it', () => {
  const history = new History();
  for (let t = 1_000; t <= 8_000; t += 1_000) {
    const leader = leading('n1', { commitIndex: t === 2_000 ? 50 : 10 });
    history.take({ t, kind: 'frame', node: 'n1', frame: frame(leader) });
    history.take({ t, kind: 'frame', node: 'n2', frame: frame(status('n2')) });
  }
  expect(curvesOf(history, named('Replication lag'), [4_000, 8_000]).cluster).toEqual([40, 0]);
});

test('the line of the cluster is the sum of the nodes or their highest figure', () => {
  const history = sampled(new History(), 'n1', [900, 20], [1_900, 7]);
  sampled(history, 'n2', [900, 1], [1_900, 30]);
  const lineOf = (combination: 'sum' | 'highest') =>
    curvesOf(history, { ...named('Writes'), combination }, [1_000, 2_000, 9_000]).cluster;
  expect(lineOf('sum')).toEqual([21, 37, null]);
  expect(lineOf('highest')).toEqual([20, 30, null]);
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
  const { byNode } = curvesOf(history, named('Replication lag'), [1_500, 9_000]);
  expect([byNode.get('n1'), byNode.get('n2')]).toEqual([
    [0, null],
    [2, null],
  ]);
});

test.each([
  ['is empty', status('n2', { clusterId: null, commitIndex: 0 })],
  ['has joined, but has no entries', status('n2', { clusterId: 'new', commitIndex: 0 })],
  ['last reported from the old cluster', status('n2', { commitIndex: 9 })],
])('the indexes that a recovery skips are no lag of a node that %s', (_, follower) => {
  const history = new History();
  const leader = leading('n1', { clusterId: 'new', firstClusterId: 'c1', commitIndex: 5e11 });
  const peers = leader.peers.map((peer) => ({ ...peer, match: 0 }));
  for (const one of [{ ...leader, peers }, follower]) {
    history.take({ t: 1_000, kind: 'frame', node: one.id, frame: frame(one) });
  }
  expect(curvesOf(history, named('Replication lag'), [1_500]).cluster).toEqual([0]);
});

test('a node that has never answered the leader is behind by what it reports itself', () => {
  const history = new History();
  const leader = leading('n1', { commitIndex: 12 });
  const peers = leader.peers.map((peer) => ({ ...peer, match: 0 }));
  for (const one of [{ ...leader, peers }, status('n2', { commitIndex: 9 })]) {
    history.take({ t: 1_000, kind: 'frame', node: one.id, frame: frame(one) });
  }
  expect(curvesOf(history, named('Replication lag'), [1_500]).cluster).toEqual([3]);
});

test('a sample from before the page was opened fills its whole period', () => {
  const history = new History();
  history.take({ t: 6_500, kind: 'metrics', node: 'n1', sample: sample({ overMs: 5_000 }) });
  const { byNode } = curvesOf(history, named('Writes'), [1_000, 2_000, 6_000]);
  expect(byNode.get('n1')).toEqual([null, 100, 100]);
});

test('every metric can be read from a sample', () => {
  for (const { name, read } of [...measures, memory]) {
    if (read !== 'lag') expect([name, typeof read(sample(), 1_000)]).toEqual([name, 'number']);
  }
});

test('the use of the store is a share of the quota, also before the first status', () => {
  const quota = { usedBytes: 0, limitBytes: 1_200 };
  const history = sampled(new History(), 'n1', [1_000, 0]);
  history.take({ t: 9_000, kind: 'frame', node: 'n1', frame: frame(leading('n1', { quota })) });
  expect(curvesOf(history, named('Storage usage'), [1_000]).cluster).toEqual([25]);
});
