import type { MetricsSample } from '@quorate/contract';
import type { HistogramData, RaftMetrics, Tally } from '@quorate/raft';
import { quantile } from '@quorate/raft/internals';
import type { StoreMetrics } from './store-metrics.js';

const INTERVAL_MS = 1000;

export type NodeMetrics = RaftMetrics & { readonly store?: StoreMetrics };

/** Measures the process of the node between two readings. */
export interface ProcessMeter {
  read(overMs: number): MetricsSample['process'];
  stop(): void;
}

/** Creates a sample of the node's metrics at most once a second. */
export class MetricsSampler {
  #before: NodeMetrics;
  #at: number;

  constructor(
    private readonly run: string,
    private readonly read: () => NodeMetrics,
    private readonly process: ProcessMeter,
    now: number,
  ) {
    this.#before = read();
    this.#at = now;
  }

  /** The sample that is due at `now` (milliseconds, monotonic), or null. */
  next(now: number): MetricsSample | null {
    const overMs = now - this.#at;
    if (overMs < INTERVAL_MS) return null;
    const [before, after] = [this.#before, this.read()];
    this.#before = after;
    this.#at = now;
    return {
      run: this.run,
      at: now,
      time: Date.now(),
      overMs,
      ...changes(before, after, overMs / 1000),
      queues: { ...after.queues },
      elections: {
        started: after.elections.started,
        won: after.elections.won,
        leaderChanges: after.elections.leaderChanges,
      },
      process: this.process.read(overMs),
    };
  }

  stop(): void {
    this.process.stop();
  }
}

type Changes = Pick<MetricsSample, 'writes' | 'reads' | 'store' | 'log' | 'sent' | 'received'>;

function changes(before: NodeMetrics, after: NodeMetrics, seconds: number): Changes {
  const rate = (now: number, then: number) => (now - then) / seconds;
  const rates = (now: Tally<string>, then: Tally<string>) => {
    return Object.fromEntries(
      Object.entries(now).map(([name, count = 0]) => [name, rate(count, then[name] ?? 0)]),
    );
  };
  const batch = difference(after.log.batch, before.log.batch);
  return {
    writes: {
      rate: rate(after.proposals.accepted, before.proposals.accepted),
      failed: rate(failedWrites(after), failedWrites(before)),
      latency: quantiles(difference(after.proposals.latency, before.proposals.latency)),
    },
    reads: {
      rate: rate(total(after.reads.served), total(before.reads.served)),
      failed: rate(total(after.reads.failed), total(before.reads.failed)),
      latency: quantiles(difference(after.reads.latency, before.reads.latency)),
    },
    ...(after.store && {
      store: {
        ...after.store,
        quotaRefusals: rate(after.store.quotaRefusals, before.store?.quotaRefusals ?? 0),
        budgetRefusals: rate(after.store.budgetRefusals, before.store?.budgetRefusals ?? 0),
      },
    }),
    log: {
      committed: rate(after.log.committed, before.log.committed),
      applied: rate(after.log.applied, before.log.applied),
      syncs: rate(after.log.writes, before.log.writes),
      sync: quantiles(difference(after.log.writeDuration, before.log.writeDuration)),
      batch: batch.count === 0 ? null : batch.sum / batch.count,
      writtenBytes: rate(after.log.writtenBytes, before.log.writtenBytes),
    },
    sent: rates(after.messages.sent, before.messages.sent),
    received: rates(after.messages.received, before.messages.received),
  };
}

/** A command that the state machine has rejected is no failure of the node. */
function failedWrites({ proposals: { failed } }: NodeMetrics): number {
  return total(failed) - (failed['command-failed'] ?? 0);
}

function total(tally: Tally<string>): number {
  return Object.values(tally).reduce<number>((sum, count = 0) => sum + count, 0);
}

/** The observations between two readings of a histogram. */
function difference(after: HistogramData, before: HistogramData): HistogramData {
  return {
    count: after.count - before.count,
    sum: after.sum - before.sum,
    // An upper limit: the largest of these observations may be smaller.
    max: after.max,
    bounds: after.bounds,
    counts: after.counts.map((count, bucket) => count - (before.counts[bucket] ?? 0)),
  };
}

function quantiles(data: HistogramData): MetricsSample['writes']['latency'] {
  if (data.count === 0) return { p50: null, p99: null };
  return { p50: quantile(data, 0.5), p99: quantile(data, 0.99) };
}
