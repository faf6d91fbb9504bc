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
  nats: '2.15',
  etcd3: '1.1',
  natsClient: '3.4',
  fdatasyncs: 1,
};
const base = { machine, plan: fullPlan, withheld: {} };

function http(setup: Setup, rate: number, rest: Partial<HttpFigure> = {}): HttpFigure {
  return { setup, operation: 'writes', callers: 256, rate, p50: 1, p99: 9, errors: 0, ...rest };
}

const client = 'Quorate with quorate/client';
const nats = 'NATS KV with @nats-io/kv';

function passed(figures: Partial<Figures>) {
  return checkTargets({ ...base, ...figures }).map((target) => target.passed);
}

test('a part that was not measured has no target', () => {
  expect(checkTargets(base)).toEqual([]);
});

test.each([
  [client, 1.2, 'writes', 'etcd with etcd3', 1],
  [client, 1.3, 'reads', nats, 8],
  [client, 5, 'reads', nats, 256],
  ['Quorate with quorate/client and TTLs', 2.5, 'writes', nats, 256],
  ['Quorate embedded', 3, 'reads', 'etcd with etcd3', 1],
  ['Quorate with wrk', 2, 'writes', "etcd's gateway with wrk", 256],
] as const)(
  '%s needs %d times the %s of %s, %d at a time',
  (ours, times, operation, theirs, callers) => {
    const load = { operation, callers };
    const at = (rate: number) =>
      passed({ http: [http(ours, rate, load), http(theirs, 1000, load)] });
    expect([at(times * 1000), at(times * 1000 - 1)]).toEqual([[true], [false]]);
  },
);

test.each([
  ['a lower p99', { p99: 8 }],
  ['errors', { errors: 1 }],
])('no rate passes if the other system had %s', (_what, theirs) => {
  expect(passed({ http: [http(client, 1e6), http(nats, 1, theirs)] })).toEqual([false]);
});

test('the embedded client needs 40 % of the rate of propose, with any p99', () => {
  const propose = http("the library's propose", 1000, { p99: 1 });
  const at = (rate: number) => passed({ http: [http('Quorate embedded', rate), propose] });
  expect([at(400), at(399)]).toEqual([[true], [false]]);
});

test('a local read must take under 10 µs', () => {
  const load = { operation: 'reads', callers: 1 } as const;
  const at = (rate: number) =>
    passed({ http: [http('Quorate embedded, local reads', rate, load)] });
  expect([at(100_001), at(100_000)]).toEqual([[true], [false]]);
});

test('an idle node may take 95 MiB', () => {
  const at = (mib: number) =>
    passed({ quiet: [{ system: 'quorate', idleBytes: mib * 2 ** 20, afterPauseMs: [] }] });
  expect([at(95), at(96)]).toEqual([[true], [false]]);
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
