import { valueBytes } from '../clusters/cluster.js';
import type { Figures } from '../figures.js';
import { logBatch } from '../plan.js';
import { median, ratio, uncertainty } from '../stats.js';
import { comparisonTargets, medianOutcome } from './comparison.js';
import { coordinationTargets } from './coordination.js';
import { largeStoreTargets } from './large-store.js';
import { quietTargets } from './quiet.js';
import { typedTargets } from './typed.js';
import { watchScaleTargets } from './watch-scale.js';
import type { Target } from './target.js';
import { ttlTargets } from './ttl.js';

const minCommandsPerSecond = 60_000;
const minShareOfPlainFile = 0.7;
const maxFailoverMs = { median: 150, longest: 600 };
/** The longest outage, as a share of the time that the clients of etcd wait after a failure of the leader. */
const maxShareOfOutage = 1 / 3;
const maxRestartSeconds = 3;
const maxSnapshotPauseMs = 20;
const minShareWithDashboard = 0.97;
/** How much more memory than in the middle third of the soak a node may use in the last third. */
const maxMemoryGrowth = 0.1;

/** Returns the targets of all parts that were measured. */
export function checkTargets(figures: Figures): Target[] {
  return [
    ...comparisonTargets(figures),
    ...quietTargets(figures),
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
