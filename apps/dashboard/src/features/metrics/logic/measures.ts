import type { MetricsSample } from '@quorate/contract';

export type Unit = 'perSecond' | 'ms' | 'entries' | 'calls' | 'times' | 'bytes' | 'share';

export interface Selection {
  /** The quantile, for latencies. */
  readonly quantile: 'p50' | 'p99';
  /** The message type; null for all. */
  readonly message: string | null;
}

/** Reads a metric from a sample; null if the sample has no value for it. */
type Read = (sample: MetricsSample, selection: Selection) => number | null;

const metric = (unit: Unit, read: Read) => ({ unit, read });

/** The metrics of a node, in the order of the page. */
export const definitions = {
  committed: metric('perSecond', ({ log }) => log.committed),
  writes: metric('perSecond', ({ writes }) => writes.rate),
  reads: metric('perSecond', ({ reads }) => reads.rate),
  writeLatency: metric('ms', ({ writes }, { quantile }) => writes.latency[quantile]),
  readLatency: metric('ms', ({ reads }, { quantile }) => reads.latency[quantile]),
  sync: metric('ms', ({ log }, { quantile }) => log.sync[quantile]),
  batch: metric('entries', ({ log }) => log.batch),
  openCalls: metric('calls', ({ queues }) => queues.openCalls),
  unapplied: metric('entries', ({ queues }) => queues.unapplied),
  /** It comes from the leader's status, not from a sample. */
  lag: { unit: 'entries' as const },
  sent: metric('perSecond', ({ sent }, { message }) =>
    message === null
      ? Object.values(sent).reduce((sum, one) => sum + one, 0)
      : (sent[message] ?? 0),
  ),
  elections: metric('times', ({ elections }) => elections.started),
  memory: metric('bytes', ({ process }) => process.rssBytes),
  cpu: metric('share', ({ process }) => process.cpu),
  loop: metric('ms', ({ process }, { quantile }) => process.loop[quantile]),
};

export type Measure = keyof typeof definitions;
export const measures = Object.keys(definitions) as Measure[];

/** A simulated node has no process of its own. */
export const measuresOfProcess: readonly Measure[] = ['memory', 'cpu', 'loop'];
