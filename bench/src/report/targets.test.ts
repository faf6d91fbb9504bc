import { expect, test } from 'vitest';
import type { Figures } from '../figures.js';
import type { HttpFigure, Setup } from '../measures/http.js';
import { fullPlan } from '../plan.js';
import { checkTargets } from './targets.js';

const machine = {
  cpu: 'x',
  cores: 2,
  memoryGiB: 1,
  node: 'v20',
  etcd: '3.7',
  hashicorp: '1.7',
  etcd3: '1.1',
  fdatasyncs: 1,
};
const base = { machine, plan: fullPlan, withheld: {} };

function http(setup: Setup, rate: number, rest: Partial<HttpFigure> = {}): HttpFigure {
  return { setup, operation: 'writes', callers: 256, rate, p50: 1, p99: 9, errors: 0, ...rest };
}

const client = 'Quorate with quorate/client';

function passed(figures: Partial<Figures>) {
  return checkTargets({ ...base, ...figures }).map((target) => target.passed);
}

test('a part that was not measured has no target', () => {
  expect(checkTargets(base)).toEqual([]);
});

test.each([
  [client, 5, 'writes', 'etcd with etcd3'],
  [client, 10, 'reads', 'etcd with etcd3'],
  [client, 2, 'reads', 'etcd with its Go client'],
  [client, 2, 'writes', 'hashicorp/raft with wrk'],
  ['Quorate with wrk', 1.5, 'reads', "etcd's gateway with wrk"],
] as const)('%s needs %d times the %s of %s', (ours, times, operation, theirs) => {
  const at = (rate: number) =>
    passed({ http: [http(ours, rate, { operation }), http(theirs, 1000, { operation })] });
  expect([at(times * 1000), at(times * 1000 - 1)]).toEqual([[true], [false]]);
});

test.each([
  ['a lower p99', 256, { p99: 8 }],
  ['a lower p50 for one caller', 1, { p50: 0.9 }],
  ['errors', 256, { errors: 1 }],
])('no rate passes if etcd3 had %s', (_what, callers, theirs) => {
  const both = [http(client, 1e6, { callers }), http('etcd with etcd3', 1, { callers, ...theirs })];
  expect(passed({ http: both })).toEqual([false]);
});

test('clients wait after a failure for at most a third of the time of etcd', () => {
  const others = { etcd: [1500], hashicorp: [] };
  expect(passed({ outage: { quorate: [500], ...others } })).toEqual([true]);
  expect(passed({ outage: { quorate: [501], ...others } })).toEqual([false]);
  expect(passed({ outage: { quorate: [500], etcd: [], hashicorp: [] } })).toEqual([]);
});

test('one very slow failover misses the target for failover', () => {
  const withLongest = (ms: number) => {
    const durations = { quorate: [100, 100, ms], etcd: [], hashicorp: [] };
    return passed({ failover: { SIGKILL: durations, SIGSTOP: durations } });
  };
  expect([withLongest(600), withLongest(601)]).toEqual([[true], [false]]);
});

test('growing memory or one election misses the target for the soak', () => {
  const slices = (last: number) =>
    [100, 200, 200, 200, last, last].map((mib) => {
      return { rate: 1, p99: 1, errors: 0, rssBytes: mib * 2 ** 20 };
    });
  expect(passed({ soak: { elections: 0, slices: slices(215) } })).toEqual([true]);
  expect(passed({ soak: { elections: 0, slices: slices(260) } })).toEqual([false]);
  expect(passed({ soak: { elections: 1, slices: slices(200) } })).toEqual([false]);
});

test('hand-overs are compared with the faster way of etcd3, and not at all without etcd', () => {
  const ours = (rate: number) => ({ locker: 'Quorate, lock', rate });
  const theirs = [
    { locker: 'etcd3, election', rate: 10 },
    { locker: 'etcd3, lock with retries', rate: 100 },
  ];
  expect(passed({ locks: [ours(200), ...theirs] })).toEqual([true]);
  expect(passed({ locks: [ours(199), ...theirs] })).toEqual([false]);
  expect(passed({ locks: [ours(200)] })).toEqual([]);
});

test.each([
  [1, 90, [1], [true]],
  [1, 89, [1], [false]],
  [3, 60, [1, 2, 3], [true, true]],
  [3, 59, [1, 2, 3.1], [false, false]],
])(
  'typed actions at %d replicas, with %d percent of the other version and the p99s %j, pass: %j',
  (replicas, rate, p99s, expected) => {
    const rounds = { typed: [{ rate, p99s }], beside: [{ rate: 100, p99s }], propose: [] };
    expect(passed({ typed: [{ items: 1, outstanding: 1, replicas, ...rounds }] })).toEqual(
      expected,
    );
  },
);
