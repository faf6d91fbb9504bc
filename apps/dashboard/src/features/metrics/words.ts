import type { Measure, Unit } from './logic/measures.js';

const names: Record<Measure, string> = {
  committed: 'Entries committed',
  writes: 'Client writes',
  reads: 'Client reads',
  writeLatency: 'Write latency',
  readLatency: 'Read latency',
  sync: 'Fsync',
  batch: 'Entries per fsync',
  openCalls: 'Open calls',
  unapplied: 'Committed, not applied',
  lag: 'Behind the commit index',
  sent: 'Messages sent',
  elections: 'Elections started',
  memory: 'Memory',
  cpu: 'CPU',
  loop: 'Event-loop delay',
};

const units: Record<Unit, string> = {
  perSecond: 'per second',
  ms: 'ms',
  entries: 'entries',
  calls: 'calls',
  times: 'times',
  bytes: 'MiB',
  share: '% of a core',
};

/** Figures over time. */
export const metrics = {
  names,
  units,
  quantile: 'Latencies',
  quantiles: { p50: 'median', p99: 'p99' },
  messages: 'Messages',
  allMessages: 'all types',
  nodes: 'Nodes',
  table: 'Table',
  csv: 'Save as CSV',
  prometheusOf: (node: string) => `Metrics of ${node} in Prometheus format`,
  none: 'No data in this period. Nodes keep their last minutes, unless they have an older version.',
  hint: 'A line is gold while its node leads. Click to go to a moment, drag to zoom in.',
  now: 'Latest',
  lowest: 'Lowest',
  median: 'Median',
  highest: 'Highest',
  node: 'Node',
  summary: (name: string, figures: readonly string[]) => `${name}: ${figures.join('; ')}`,
  figures: (node: string, last: string, highest: string) => `${node} ${last}, at most ${highest}`,
};
