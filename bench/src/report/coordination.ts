import type { Figures } from '../figures.js';
import { type Delays, watchers } from '../measures/fan-out.js';
import { lockers, waiters } from '../measures/hand-overs.js';
import { idleStreams } from '../measures/idle-watches.js';
import { expiringKeys } from '../measures/mass-expiry.js';
import { median, ratio } from '../stats.js';
import type { Target } from './target.js';

const minHandOverRatio = 2;
const maxIdleMegabytes = 200;
const minShareWithWatches = 0.9;

/** The targets of watches, locks and expiry. */
export function coordinationTargets(figures: Figures): Target[] {
  return [...fanOut(figures), ...locks(figures), ...idle(figures), ...expiry(figures)];
}

/** The figures that are compared with etcd. They are also shown without it. */
export function coordinationRows(figures: Figures): string[][] {
  const delays = (['quorate', 'etcd'] as const).flatMap((system) => {
    const [p50, p99] = [delay(figures, system, 'p50'), delay(figures, system, 'p99')];
    const row = [
      `write to ${watchers} watchers: ${system}`,
      `p50 ${p50.toFixed(0)} ms, p99 ${p99.toFixed(0)} ms`,
    ];
    return Number.isNaN(p50) ? [] : [row];
  });
  const grants = lockers.flatMap(({ name }) => {
    const rate = median(rates(figures, name));
    return Number.isNaN(rate)
      ? []
      : [[`${waiters} waiters: ${name}`, `${rate.toFixed(0)} hand-overs/s`]];
  });
  return [...delays, ...grants];
}

/** NaN if it was not measured. */
function delay({ fanout = [] }: Figures, system: string, which: keyof Delays): number {
  return median(fanout.filter((round) => round.system === system).map((round) => round[which]));
}

function rates({ locks: rounds = [] }: Figures, locker: string): number[] {
  return rounds.filter((round) => round.locker === locker).map(({ rate }) => rate);
}

function fanOut(figures: Figures): Target[] {
  const [ours, theirs] = [delay(figures, 'quorate', 'p99'), delay(figures, 'etcd', 'p99')];
  if (Number.isNaN(theirs)) return [];
  return [
    {
      what: `write to ${watchers} watchers, against etcd with etcd3`,
      target: 'p99 not higher',
      measured: `p99 ${ours.toFixed(0)} against ${theirs.toFixed(0)} ms`,
      passed: ours <= theirs,
    },
  ];
}

function locks(figures: Figures): Target[] {
  const [ours = [], ...others] = lockers.map(({ name }) => rates(figures, name));
  const times = Math.min(...others.map((theirs) => ratio(ours, theirs)));
  if (Number.isNaN(times)) return [];
  return [
    {
      what: `hand-overs among ${waiters} waiters, against the faster way of etcd3`,
      target: `${minHandOverRatio} times`,
      measured: `${times.toFixed(2)} times`,
      passed: times >= minHandOverRatio,
    },
  ];
}

function idle({ idle: measured }: Figures): Target[] {
  if (measured === undefined) return [];
  const megabytes = measured.bytes / 1e6;
  const share = median(measured.shares);
  const rounds = measured.shares.map((one) => (100 * one).toFixed(0)).join(', ');
  return [
    {
      what: `memory of ${idleStreams} idle watches`,
      target: `under ${maxIdleMegabytes} MB`,
      measured: `${megabytes.toFixed(0)} MB`,
      passed: megabytes < maxIdleMegabytes,
    },
    {
      what: `writes beside ${idleStreams} watches of other keys`,
      target: `${100 * minShareWithWatches} % of the rate without them`,
      measured: `${(100 * share).toFixed(0)} % (rounds: ${rounds})`,
      passed: share > minShareWithWatches,
    },
  ];
}

function expiry({ expiry: measured }: Figures): Target[] {
  if (measured === undefined) return [];
  const { elections, lateMs, pauseMs } = measured;
  return [
    {
      what: `${expiringKeys} keys that expire together`,
      target: 'no election',
      measured: `${elections} elections; gone after ${lateMs} ms, longest pause ${pauseMs.toFixed(0)} ms`,
      passed: elections === 0,
    },
  ];
}
