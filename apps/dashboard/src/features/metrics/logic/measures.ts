import type { MetricsSample } from '@quorate/contract';

export interface Measure {
  readonly name: string;
  readonly unit: string;
  /** How the figures of the nodes become one for the cluster. */
  readonly combination: 'sum' | 'highest';
  /** Whether a step with several samples shows their mean. Otherwise it shows the highest, so that no peak is lost. */
  readonly isAveraged?: boolean;
  /** Gives no number if the sample has none. `lag` comes from the leader's status, not from a sample. */
  readonly read:
    | 'lag'
    | ((sample: MetricsSample, quotaBytes: number | null) => number | null | undefined);
  /** The axis reaches at least this figure. */
  readonly top?: number;
  readonly needsStore?: boolean;
}

const mib = 2 ** 20;

/** What an operator asks first: is the cluster used, failing, slow, behind or full? */
export const measures: readonly Measure[] = [
  {
    name: 'Writes',
    unit: 'per second',
    combination: 'sum',
    isAveraged: true,
    read: ({ writes }) => writes.rate,
  },
  {
    name: 'Reads',
    unit: 'per second, including those of this page',
    combination: 'sum',
    isAveraged: true,
    read: ({ reads }) => reads.rate,
  },
  {
    name: 'Overloaded or failed',
    unit: 'per second',
    combination: 'sum',
    read: ({ store, writes, reads }) => (store?.budgetRefusals ?? 0) + writes.failed + reads.failed,
  },
  { name: 'Replication lag', unit: 'entries', combination: 'highest', read: 'lag' },
  {
    name: 'Write latency',
    unit: 'ms, p99',
    combination: 'highest',
    read: ({ writes }) => writes.latency.p99,
  },
  {
    name: 'Fsync latency',
    unit: 'ms, p99',
    combination: 'highest',
    read: ({ log }) => log.sync.p99,
  },
  {
    name: 'Storage usage',
    unit: '% of the quota',
    combination: 'highest',
    read: ({ store }, quotaBytes) =>
      store && quotaBytes ? (100 * store.usedBytes) / quotaBytes : null,
    top: 100,
    needsStore: true,
  },
];

/** Only for real nodes: a simulated node has no process of its own. */
export const memory: Measure = {
  name: 'Memory',
  unit: 'MiB',
  combination: 'highest',
  read: ({ process }) => process.rssBytes && process.rssBytes / mib,
};
