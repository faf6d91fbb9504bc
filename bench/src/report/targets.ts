import { valueBytes } from '../clusters/cluster.js';
import type { Figures } from '../figures.js';
import { type Operation, operations, type Outcome } from '../load/load.js';
import type { Setup } from '../measures/http.js';
import { logBatch } from '../plan.js';
import { median, ratio, uncertainty } from '../stats.js';
import { coordinationTargets } from './coordination.js';
import { largeStoreTargets } from './large-store.js';
import { typedTargets } from './typed.js';
import { watchScaleTargets } from './watch-scale.js';
import type { Target } from './target.js';
import { ttlTargets } from './ttl.js';

interface Comparison {
  readonly ours: Setup;
  readonly theirs: Setup;
  readonly callers: readonly number[];
  /** Our lowest rate, as a multiple of theirs. */
  readonly times?: Readonly<Record<Operation, number>>;
  /** The latency that must not be higher than theirs. */
  readonly latency?: 'p50' | 'p99';
}

const client = 'Quorate with quorate/client';
const twice = { writes: 2, reads: 2 };
const comparisons: readonly Comparison[] = [
  {
    ours: client,
    theirs: 'etcd with etcd3',
    callers: [64, 256],
    times: { writes: 5, reads: 10 },
    latency: 'p99',
  },
  { ours: client, theirs: 'etcd with its Go client', callers: [256], times: twice },
  { ours: client, theirs: 'hashicorp/raft with wrk', callers: [256], times: twice },
  { ours: client, theirs: 'etcd with etcd3', callers: [1], latency: 'p50' },
  {
    ours: 'Quorate with wrk',
    theirs: "etcd's gateway with wrk",
    callers: [64, 256],
    times: { writes: 2, reads: 1.5 },
  },
];
const minCommandsPerSecond = 60_000;
const minShareOfPlainFile = 0.7;
const maxFailoverMs = { median: 150, longest: 600 };
/** Of the time that the clients of etcd wait after a failure of the leader. */
const maxShareOfOutage = 1 / 3;
const maxRestartSeconds = 3;
const maxSnapshotPauseMs = 20;
const minShareWithDashboard = 0.97;
/** How much more memory than in the middle third of the soak a node may use in the last third. */
const maxMemoryGrowth = 0.1;

/** Returns the targets of all parts that were measured. */
export function checkTargets(figures: Figures): Target[] {
  return [
    ...comparedToPeers(figures),
    ...library(figures),
    ...typedTargets(figures),
    ...log(figures),
    ...failover(figures),
    ...outage(figures),
    ...coordinationTargets(figures),
    ...ttlTargets(figures),
    ...watchScaleTargets(figures),
    ...restart(figures),
    ...snapshot(figures),
    ...largeStoreTargets(figures),
    ...watched(figures),
    ...soak(figures),
  ];
}

/** The median of each value over all rounds, and the sum of the errors. */
export function medianOutcome(rounds: readonly Outcome[]): Outcome {
  return {
    rate: median(rounds.map(({ rate }) => rate)),
    p50: median(rounds.map(({ p50 }) => p50)),
    p99: median(rounds.map(({ p99 }) => p99)),
    errors: rounds.reduce((sum, { errors }) => sum + errors, 0),
  };
}

/** The results of all rounds; none if this load was not measured. */
export function roundsOf(
  { http = [] }: Figures,
  setup: Setup,
  operation: Operation,
  callers: number,
): readonly Outcome[] {
  return http.filter(
    (one) => one.setup === setup && one.operation === operation && one.callers === callers,
  );
}

function comparedToPeers(figures: Figures): Target[] {
  return comparisons.flatMap((comparison) =>
    comparison.callers.flatMap((callers) =>
      operations.flatMap((operation) => compared(figures, comparison, operation, callers)),
    ),
  );
}

function compared(
  figures: Figures,
  { ours, theirs, times, latency }: Comparison,
  operation: Operation,
  callers: number,
): Target[] {
  const ourRounds = roundsOf(figures, ours, operation, callers);
  const theirRounds = roundsOf(figures, theirs, operation, callers);
  if (ourRounds.length === 0 || theirRounds.length === 0) return [];
  const [our, their] = [medianOutcome(ourRounds), medianOutcome(theirRounds)];
  const checks: Omit<Target, 'what'>[] = [];
  if (times) {
    const rates = (rounds: readonly Outcome[]) => rounds.map(({ rate }) => rate);
    const reached = ratio(rates(ourRounds), rates(theirRounds));
    checks.push({
      target: `${times[operation]} times`,
      measured: `${reached.toFixed(2)} times`,
      passed: reached >= times[operation],
    });
  }
  if (latency) {
    checks.push({
      target: `${latency} not higher`,
      measured: `${latency} ${our[latency].toFixed(2)} against ${their[latency].toFixed(2)} ms`,
      passed: our[latency] <= their[latency],
    });
  }
  // Errors lower a rate, so a win over a system that had some proves nothing.
  if (our.errors + their.errors > 0) {
    checks.push({
      target: 'no errors',
      measured: `${our.errors} against ${their.errors} errors`,
      passed: false,
    });
  }
  return [
    {
      what: `${ours} against ${theirs}: ${operation}, ${callers} at a time`,
      target: checks.map(({ target }) => target).join(', '),
      measured: checks.map(({ measured }) => measured).join(', '),
      passed: checks.every(({ passed }) => passed),
    },
  ];
}

function library({ library: loads = [] }: Figures): Target[] {
  return loads
    .filter(({ bytes, outstanding }) => bytes === valueBytes && outstanding === 1024)
    .map(({ bytes, outstanding, rounds }) => {
      const { rate } = medianOutcome(rounds);
      return {
        what: `library without HTTP, ${bytes} bytes, ${outstanding} outstanding`,
        target: `${minCommandsPerSecond} commands/s`,
        measured: `${Math.round(rate)} commands/s`,
        passed: rate >= minCommandsPerSecond,
      };
    });
}

function log({ log: measured }: Figures): Target[] {
  if (measured === undefined) return [];
  const share = ratio(measured.store, measured.raw);
  return [
    {
      what: `log store, batches of ${logBatch}`,
      target: `${percent(minShareOfPlainFile)} of a plain file`,
      measured: percent(share),
      passed: share >= minShareOfPlainFile,
    },
  ];
}

function failover(figures: Figures): Target[] {
  const durations = figures.failover?.SIGKILL;
  if (durations === undefined || durations.quorate.length === 0) return [];
  const [p50, longest] = [median(durations.quorate), Math.max(...durations.quorate)];
  return [
    {
      what: 'failover after SIGKILL',
      target: `median ${maxFailoverMs.median} ms, longest ${maxFailoverMs.longest} ms`,
      measured: `median ${p50.toFixed(0)} ms, longest ${longest.toFixed(0)} ms of ${durations.quorate.length}`,
      passed: p50 <= maxFailoverMs.median && longest <= maxFailoverMs.longest,
    },
  ];
}

function outage({ outage: durations }: Figures): Target[] {
  if (durations === undefined || durations.etcd.length === 0) return [];
  const [ms, etcdMs] = [median(durations.quorate), median(durations.etcd)];
  return [
    {
      what: 'failover for the last of 256 clients',
      target: `${percent(maxShareOfOutage)} of the time of etcd`,
      measured: `${ms.toFixed(0)} against ${etcdMs.toFixed(0)} ms`,
      passed: ms <= etcdMs * maxShareOfOutage,
    },
  ];
}

function restart({ restart: measured }: Figures): Target[] {
  if (measured === undefined) return [];
  const seconds = measured.ms / 1000;
  return [
    {
      what: `restart with ${measured.entries} entries`,
      target: `first read after ${maxRestartSeconds} s`,
      measured: `${seconds.toFixed(2)} s`,
      passed: seconds <= maxRestartSeconds,
    },
  ];
}

function snapshot({ million }: Figures): Target[] {
  if (million === undefined) return [];
  return [
    {
      what: `snapshot of ${million.keys} keys`,
      target: `no pause longer than ${maxSnapshotPauseMs} ms`,
      measured: `longest pause ${million.pauseMs.toFixed(1)} ms`,
      passed: million.pauseMs <= maxSnapshotPauseMs,
    },
  ];
}

function watched({ watched: pairs = [] }: Figures): Target[] {
  if (pairs.length === 0) return [];
  const shares = pairs.map(({ share }) => share);
  const share = median(shares);
  return [
    {
      what: 'writes with the dashboard open',
      target: `${percent(minShareWithDashboard)} of the rate with it closed`,
      measured: `${(100 * share).toFixed(1)} ± ${(100 * uncertainty(shares)).toFixed(1)} %`,
      passed: share >= minShareWithDashboard,
    },
  ];
}

function soak({ soak: measured }: Figures): Target[] {
  if (measured === undefined) return [];
  const third = Math.floor(measured.slices.length / 3);
  const rss = measured.slices.map(({ rssBytes }) => rssBytes / 2 ** 20);
  const before = Math.max(...rss.slice(third, -third));
  const after = Math.max(...rss.slice(-third));
  return [
    {
      what: 'memory while overwriting at full rate',
      target: 'constant memory, no election',
      measured: `${before.toFixed(0)} MiB, then ${after.toFixed(0)} MiB; ${measured.elections} elections`,
      passed: after <= before * (1 + maxMemoryGrowth) && measured.elections === 0,
    },
  ];
}

const percent = (share: number): string => `${(share * 100).toFixed(0)} %`;
