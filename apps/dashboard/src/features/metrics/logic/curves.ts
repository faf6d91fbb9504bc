import type { MetricsSample } from '@quorate/contract';
import type { NodeHistory, TimedMetrics } from '../../../history/node-history.js';
import type { History } from '../../../history/history.js';
import type { Span } from '../../../history/recording/kept-record.js';
import { lagOf, leaderReportsIn } from './lag.js';
import type { Measure } from './measures.js';

/** A figure for each time; null where there is no sample. */
export type Figures = readonly (number | null)[];

/** One measure of the cluster and of each node, at the same times. */
export interface Curves {
  readonly cluster: Figures;
  readonly byNode: ReadonlyMap<string, Figures>;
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

/** A node's figure stands for all that it reported since the previous time. */
export function curvesOf(
  history: History,
  { combination, read, isAveraged }: Measure,
  times: readonly number[],
): Curves {
  const step = Math.max(sampleMs, (times[1] ?? 0) - (times[0] ?? 0));
  const leaders = read === 'lag' ? times.map((t) => leaderReportsIn(history, t, step)) : [];
  function figureAt(node: NodeHistory, t: number, at: number): number | null {
    if (read === 'lag') return highest(leaders[at]?.map((report) => lagOf(node, report)) ?? []);
    // A node keeps samples from before the page got its first status.
    const quota = (node.frames.at(t) ?? node.frames.first)?.frame.status.quota;
    const samples = samplesIn(node, t, step).map(({ sample }) => sample);
    const figureOf = (sample: MetricsSample) => read(sample, quota?.limitBytes ?? null) ?? null;
    return isAveraged ? mean(samples, figureOf) : highest(samples.map(figureOf));
  }
  const byNode = new Map(
    history.ids.map((id) => [id, times.map((t, at) => figureAt(history.of(id), t, at))]),
  );
  const cluster = times.map((_, at) => {
    const figures = [...byNode.values()].map((line) => line[at] ?? null);
    return combination === 'sum' ? sum(figures) : highest(figures);
  });
  return { cluster, byNode };
}

function sum(figures: Figures): number | null {
  const known = figures.filter((figure) => figure !== null);
  return known.length === 0 ? null : known.reduce((total, one) => total + one);
}

function highest(figures: Figures): number | null {
  const known = figures.filter((figure) => figure !== null);
  return known.length === 0 ? null : Math.max(...known);
}

/** Each sample counts by the length of its period. */
function mean(
  samples: readonly MetricsSample[],
  figureOf: (sample: MetricsSample) => number | null,
): number | null {
  let [total, totalMs] = [0, 0];
  for (const sample of samples) {
    const figure = figureOf(sample);
    if (figure === null) continue;
    total += figure * sample.overMs;
    totalMs += sample.overMs;
  }
  return totalMs === 0 ? null : total / totalMs;
}

/** The samples of the step that ends at `t`, or else the one whose period covers it. */
function samplesIn({ metrics }: NodeHistory, t: number, step: number): TimedMetrics[] {
  const within = metrics.between(t - step, t);
  if (within.length > 0) return within;
  const next = metrics.all()[metrics.countUntil(t)];
  // A node without a client takes a sample only every few seconds.
  if (next && next.sample.overMs > 2 * sampleMs && t > next.t - next.sample.overMs) return [next];
  const last = metrics.at(t);
  // Allow an interval more, because samples do not arrive exactly once a second.
  return last && t - last.t < step + sampleMs ? [last] : [];
}
