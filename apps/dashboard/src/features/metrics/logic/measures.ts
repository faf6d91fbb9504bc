import type { MetricsSample } from '@quorate/contract';

export type Unit = 'perSecond' | 'ms' | 'entries' | 'count' | 'kib' | 'mib' | 'share';

/** How the figures of the nodes become one for the cluster. */
export type Combination = 'leader' | 'sum' | 'highest';

export interface Selection {
  /** The quantile, for latencies. */
  readonly quantile: 'p50' | 'p99';
  /** The message type; null for all. */
  readonly message: string | null;
}

/** Reads a metric from a sample, if the sample has a value for it. */
type Read = (sample: MetricsSample, selection: Selection) => number | null | undefined;

const metric = (unit: Unit, combination: Combination, read: Read) => ({ unit, combination, read });
export const sum = (figures: readonly number[]) => figures.reduce((all, one) => all + one, 0);

/** In the order of the page: first the store, and from `committed` on Raft and the process. */
export const definitions = {
  size: metric('mib', 'leader', ({ store }) => store?.usedBytes),
  keys: metric('count', 'leader', ({ store }) => store?.keys),
  writes: metric('perSecond', 'sum', ({ writes }) => writes.rate),
  reads: metric('perSecond', 'sum', ({ reads }) => reads.rate),
  writeLatency: metric('ms', 'highest', ({ writes }, { quantile }) => writes.latency[quantile]),
  readLatency: metric('ms', 'highest', ({ reads }, { quantile }) => reads.latency[quantile]),
  quotaRefusals: metric('perSecond', 'leader', ({ store }) => store?.quotaRefusals),
  failures: metric('perSecond', 'sum', ({ store, writes, reads }) =>
    sum([store?.budgetRefusals ?? 0, writes.failed, reads.failed]),
  ),
  watches: metric('count', 'sum', ({ store }) => store?.watches),
  leases: metric('count', 'leader', ({ store }) => store?.leases),
  locks: metric('count', 'leader', ({ store }) => store?.locks),
  lockWaiters: metric('count', 'leader', ({ store }) => store?.lockWaiters),
  committed: metric('perSecond', 'leader', ({ log }) => log.committed),
  sync: metric('ms', 'highest', ({ log }, { quantile }) => log.sync[quantile]),
  batch: metric('entries', 'leader', ({ log }) => log.batch),
  openCalls: metric('count', 'sum', ({ queues }) => queues.openCalls),
  unapplied: metric('entries', 'highest', ({ queues }) => queues.unapplied),
  /** It comes from the leader's status, not from a sample. */
  lag: metric('entries', 'highest', () => null),
  sent: metric('perSecond', 'sum', ({ sent }, { message }) =>
    message === null ? sum(Object.values(sent)) : (sent[message] ?? 0),
  ),
  elections: metric('count', 'sum', ({ elections }) => elections.started),
  memory: metric('mib', 'highest', ({ process }) => process.rssBytes),
  cpu: metric('share', 'highest', ({ process }) => process.cpu),
  loop: metric('ms', 'highest', ({ process }, { quantile }) => process.loop[quantile]),
};

export type Measure = keyof typeof definitions;
export const measures = Object.keys(definitions) as Measure[];

/** Rates that a node also counts while it catches up on old entries. Only those of a leader are true. */
export const measuresOfLog: readonly Measure[] = ['committed', 'quotaRefusals'];

/** A simulated node has no process of its own. */
export const measuresOfProcess: readonly Measure[] = ['memory', 'cpu', 'loop'];
