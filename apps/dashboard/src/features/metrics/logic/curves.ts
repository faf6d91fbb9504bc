import type { NodeHistory, TimedMetrics } from '../../../history/node-history.js';
import type { History } from '../../../history/history.js';
import type { Span } from '../../../history/recording/kept-record.js';
import { quantile } from '../../../history/quantile.js';
import {
  type Combination,
  definitions,
  type Measure,
  measuresOfLog,
  type Selection,
  sum,
  type Unit,
} from './measures.js';

/** The name of the line for the whole cluster. No node can have it. */
export const clusterLine = '(cluster)';

/** One metric of the cluster and of some nodes at the same times; null where there is no sample. */
export interface Curves {
  readonly unit: Unit;
  readonly times: readonly number[];
  readonly byNode: ReadonlyMap<string, readonly (number | null)[]>;
}

export interface Period {
  readonly times: readonly number[];
  /** At each of the times. */
  readonly leaders: readonly (string | null)[];
}

/** Interval between samples, ms. */
const sampleMs = 1_000;

/** The times that divide a span into at most `most` equal steps of whole seconds. */
export function timesOf({ from, to }: Span, most: number): number[] {
  const step = Math.max(sampleMs, Math.ceil((to - from) / most / sampleMs) * sampleMs);
  const first = Math.ceil(from / step);
  const last = Math.floor(to / step);
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, at) => (first + at) * step);
}

/** The line of the cluster, and those of `nodes`. A node's value is its latest sample since the previous time. */
export function curvesOf(
  history: History,
  measure: Measure,
  nodes: readonly string[],
  { times, leaders }: Period,
  selection: Selection,
): Curves {
  const { unit, combination, read } = definitions[measure];
  const step = Math.max(sampleMs, (times[1] ?? 0) - (times[0] ?? 0));
  function figureAt(node: string, t: number, at: number): number | null {
    if (measure === 'lag') return lagAt(history, node, t);
    const isOfLog = measuresOfLog.includes(measure);
    if (isOfLog && leaders[at] !== node) return null;
    const found = sampleAt(history.of(node), t, step);
    if (found === null || (isOfLog && hasJustWon(history.of(node), found))) return null;
    return read(found.sample, selection) ?? null;
  }
  const cluster = times.map((t, at) => {
    const leader = leaders[at] ?? null;
    const own = combination === 'leader' && leader !== null ? figureAt(leader, t, at) : null;
    const all = own === null ? history.ids.flatMap((node) => figureAt(node, t, at) ?? []) : [own];
    return all.length === 0 ? null : combine(combination, all);
  });
  const lines = nodes.map((node) => [node, times.map((t, at) => figureAt(node, t, at))] as const);
  const isSmall = unit === 'mib' && cluster.every((bytes) => (bytes ?? 0) < 2 ** 20);
  return {
    unit: isSmall ? 'kib' : unit,
    times,
    byNode: new Map([[clusterLine, cluster], ...lines]),
  };
}

/** Without a figure of the leader, the median is used. */
function combine(combination: Combination, figures: readonly number[]): number | null {
  if (combination === 'sum') return sum(figures);
  return quantile(figures, combination === 'highest' ? 1 : 0.5);
}

/** A new leader may commit a whole log at once, for example after a restart of all nodes. */
function hasJustWon({ metrics }: NodeHistory, { t, sample }: TimedMetrics): boolean {
  const before = metrics.at(t - 1);
  return before?.sample.run !== sample.run || before.sample.elections.won !== sample.elections.won;
}

function sampleAt({ metrics }: NodeHistory, t: number, step: number): TimedMetrics | null {
  const next = metrics.all()[metrics.countUntil(t)];
  // A node without a client takes a sample only every few seconds.
  if (next && next.sample.overMs > 2 * sampleMs && t > next.t - next.sample.overMs) {
    return next;
  }
  const found = metrics.at(t);
  // Allow an interval more, because samples do not arrive exactly once a second.
  return found && t - found.t < step + sampleMs ? found : null;
}

/** Without a frame for this long, a node's lag is unknown, ms. */
const heardWithinMs = 2_000;

/** The committed entries that a node lacked. Both indexes are from one report of the leader, so from the same moment. */
function lagAt(history: History, node: string, t: number): number | null {
  const [leader] = [...history.nodes.values()]
    .flatMap(({ frames }) => frames.at(t) ?? [])
    .filter(
      (timed) =>
        timed.frame.status.role === 'leader' && t - (timed.until ?? timed.t) <= heardWithinMs,
    )
    .map(({ frame }) => frame.status)
    .sort((one, other) => other.term - one.term);
  if (leader?.id === node) return 0;
  // Until its first answer, a leader does not know what a follower has.
  const peer = leader?.peers.find(({ id, match }) => id === node && match > 0);
  return leader && peer ? Math.max(0, leader.commitIndex - peer.match) : null;
}

export interface Summary {
  readonly node: string;
  readonly last: number | null;
  readonly lowest: number | null;
  readonly median: number | null;
  readonly highest: number | null;
}

/** A summary of one line of a chart. */
export function summariesOf({ byNode }: Curves): Summary[] {
  return [...byNode].map(([node, figures]) => {
    const known = figures.filter((figure) => figure !== null);
    return {
      node,
      last: known.at(-1) ?? null,
      lowest: quantile(known, 0),
      median: quantile(known, 0.5),
      highest: quantile(known, 1),
    };
  });
}

/** All charts as CSV: a row for each time, a column for each metric and node. */
export function csvOf(all: ReadonlyMap<string, Curves>): string {
  const columns = [...all].flatMap(([name, { byNode }]) =>
    [...byNode].map(([node, figures]) => ({ name: `${name} ${node}`, figures })),
  );
  const times = [...all.values()][0]?.times ?? [];
  const head = ['time', ...columns.map(({ name }) => name)].join(',');
  const lines = times.map((t, at) =>
    [new Date(t).toISOString(), ...columns.map(({ figures }) => figures[at] ?? '')].join(','),
  );
  return `${[head, ...lines].join('\r\n')}\r\n`;
}
