import { expect, test } from 'vitest';
import type { Row } from '../part.js';
import { distantRows, failoverRow } from './failover.js';
import { fleetRows } from './fleet.js';
import { historyRows } from './history.js';
import { type HttpFigure, httpRows, type Setup } from './http.js';
import { limitRows } from './limits.js';
import { lockRows } from './locks.js';
import { idleMemoryRow } from './quiet.js';
import { typedRows } from './typed.js';
import { versionRows } from './versions.js';

function http(setup: Setup, rate: number, rest: Partial<HttpFigure> = {}): HttpFigure {
  const load = { setup, operation: 'writes', callers: 256, isBeside: false } as const;
  return { ...load, rate, p50: 1, p99: 9, errors: 0, nodeMicros: 40, clientMicros: 10, ...rest };
}

const client = 'Quorate with quorate/client';
const nats = 'NATS KV with @nats-io/kv';

/** For each row that has a target, whether it passed. */
function passed(rows: Row | Row[]) {
  return [rows].flat().flatMap(({ target }) => target?.passed ?? []);
}

test('a load has no target if the other system was not measured', () => {
  expect(passed(httpRows([http(client, 1000)]))).toEqual([]);
});

test.each([
  [client, 1.3, 'writes', 'etcd with etcd3', 1],
  [client, 2, 'reads', 'etcd with etcd3', 1],
  [client, 1, 'writes', nats, 1],
  [client, 1, 'reads', nats, 1],
  [client, 1.3, 'writes', nats, 8],
  [client, 2, 'reads', nats, 8],
  [client, 2.5, 'writes', nats, 256],
  [client, 1.4, 'reads', 'Quorate with quorate/client on fetch', 1],
  [client, 5, 'reads', nats, 256],
  ['Quorate with quorate/client and TTLs', 2.5, 'writes', nats, 256],
  ['Quorate embedded', 3, 'reads', 'etcd with etcd3', 1],
  ['Quorate with wrk', 2, 'writes', "etcd's gateway with wrk", 256],
] as const)(
  '%s needs %d times the %s of %s, %d at a time',
  (ours, times, operation, theirs, callers) => {
    const load = { operation, callers };
    const at = (rate: number) =>
      passed(httpRows([http(ours, rate, load), http(theirs, 1000, load)]));
    expect([at(times * 1000), at(times * 1000 - 1)]).toEqual([[true], [false]]);
  },
);

test.each([
  ['a lower p99', { p99: 8 }],
  ['errors', { errors: 1 }],
])('no rate passes if the other system had %s', (_what, theirs) => {
  expect(passed(httpRows([http(client, 1e6), http(nats, 1, theirs)]))).toEqual([false]);
});

test.each([
  [40, "the library's propose", 256],
  [60, 'the floor, embedded', 1],
] as const)(
  'the embedded client needs %d percent of the rate of %s, with any p99',
  (share, setup, callers) => {
    const theirs = http(setup, 1000, { callers, p99: 1 });
    const at = (rate: number) =>
      passed(httpRows([http('Quorate embedded', rate, { callers }), theirs]));
    expect([at(share * 10), at(share * 10 - 1)]).toEqual([[true], [false]]);
  },
);

test('a local read must take under 10 µs', () => {
  const load = { operation: 'reads', callers: 1 } as const;
  const at = (rate: number) =>
    passed(httpRows([http('Quorate embedded, local reads', rate, load)]));
  expect([at(100_001), at(100_000)]).toEqual([[true], [false]]);
});

test('an idle node may take 95 MiB', () => {
  const at = (mib: number) => passed(idleMemoryRow('quorate', [1, mib, 200]));
  expect([at(95), at(96)]).toEqual([[true], [false]]);
});

test('one very slow failover misses the target for failover', () => {
  const withLongest = (ms: number) => passed(failoverRow('quorate', 'SIGKILL', [100, 100, ms]));
  expect([withLongest(600), withLongest(601)]).toEqual([[true], [false]]);
});

test('a distant failover must take half of etcd’s time, and mostly one term', () => {
  const etcd = { system: 'etcd', durations: [1000], terms: [1] };
  const ours = (ms: number, terms: number[]) =>
    passed(distantRows(35, [{ system: 'quorate', durations: [ms], terms }, etcd]));
  expect([ours(500, [1]), ours(501, [1]), ours(500, [1, 2])]).toEqual([[true], [false], [false]]);
});

test('hand-overs are compared with the faster way of etcd3, and not at all without etcd', () => {
  const theirs = { 'etcd3, election': [10], 'etcd3, lock with retries': [100] };
  expect(passed(lockRows({ 'Quorate, lock': [200], ...theirs }))).toEqual([true]);
  expect(passed(lockRows({ 'Quorate, lock': [199], ...theirs }))).toEqual([false]);
  expect(passed(lockRows({ 'Quorate, lock': [200] }))).toEqual([]);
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
    expect(passed(typedRows({ items: 1, outstanding: 1, replicas, ...rounds }))).toEqual(expected);
  },
);

test('limits may cost 5 % of the rate without limits in the same round', () => {
  const unlimited = [1000, 4000, 2000];
  const at = (limited: number[]) => passed(limitRows({ unlimited, limited }));
  expect([at([950, 3800, 100]), at([949, 3796, 2000])]).toEqual([[true], [false]]);
});

test('an undo may take twice as long as its import, and a search may block for 20 ms', () => {
  const at = (undo: number, pause: number) =>
    passed(historyRows({ imports: [100], undos: [undo], searches: [1], pauses: [pause] }));
  expect([...at(200, 20), ...at(201, 21)]).toEqual([true, true, false, false]);
});

test("a fleet may use three times etcd's CPU, and may lose no lease", () => {
  const rest = { connections: 1, lostWhileQuiet: 0, lostInKill: 1, lostInRestart: 0 };
  const etcd = { ...rest, system: 'etcd', cpuPercent: 10 };
  const at = (cpuPercent: number) =>
    passed(fleetRows(100, [{ ...rest, system: 'quorate', cpuPercent }, etcd]));
  expect(at(30)).toEqual([true, true, false, true]);
  expect(at(31)).toEqual([false, true, false, true]);
});

test('two versions are compared round by round, whichever ran first', () => {
  const other = { isBeside: true, nodeMicros: 80 };
  const figures = [
    http(client, 200),
    http(client, 100, other),
    http(client, 100, other),
    http(client, 400),
  ];
  expect(versionRows(figures).map(({ value }) => value)).toEqual([
    '300/s, ×3 (2–4); CPU of the nodes 40 µs, ×0.5 (0.5–0.5); of the client 10 µs, ×1 (1–1); 0 errors',
  ]);
});
