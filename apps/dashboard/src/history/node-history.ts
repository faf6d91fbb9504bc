import type { MetricsSample, StatusFrame } from '@quorate/contract';
import { type Link, type Refusal, staleAfterMs } from './cluster/observation.js';
import { LogHistory, type TimedTrace } from './logs/log-history.js';
import { Series, type Thin } from './series.js';

export interface TimedFrame {
  readonly t: number;
  readonly frame: StatusFrame;
  /** The time of the last removed frame that followed this one without a gap. */
  readonly until?: number;
}

/** A socket that opened or closed, and why. */
export interface TimedLink {
  readonly t: number;
  readonly link: Link;
  readonly problem: string | null;
  readonly refusal?: Refusal | undefined;
}

/** A place in the trace where records are missing. */
export interface TraceGap {
  readonly t: number;
  readonly missing: number;
}

export interface TimedMetrics {
  readonly t: number;
  readonly sample: MetricsSample;
}

/** Keeps all frames of the last minutes, then one per second, then one per ten seconds, and every change of role. */
const fineMs = 120_000;
const mediumMs = 2 * 3_600_000;

const thinFrame: Thin<TimedFrame> = (kept, item, newest) => {
  const age = newest.t - item.t;
  if (age < fineMs) return null;
  const [before, now] = [kept.frame.status, item.frame.status];
  if (now.role !== before.role || now.term !== before.term || item.frame.run !== kept.frame.run) {
    return null;
  }
  // Keep the length of gaps.
  if (item.t - (kept.until ?? kept.t) > staleAfterMs) return null;
  const stepMs = age < mediumMs ? 1_000 : 10_000;
  if (Math.floor(item.t / stepMs) !== Math.floor(kept.t / stepMs)) return null;
  return { ...kept, until: item.until ?? item.t };
};

/** Everything that this page has received from and about one node. */
export class NodeHistory {
  readonly frames = new Series<TimedFrame>(20_000, thinFrame);
  readonly links = new Series<TimedLink>(2_000);
  readonly trace = new Series<TimedTrace>(60_000);
  readonly traceGaps = new Series<TraceGap>(1_000);
  readonly log = new LogHistory(this.trace);
  readonly metrics = new Series<TimedMetrics>(7_200);

  constructor(readonly id: string) {}
}
