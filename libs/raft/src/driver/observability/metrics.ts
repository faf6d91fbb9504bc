import type { StepDownReason } from '../../core/event.js';
import type { MessageType } from '../../core/message.js';
import type { RaftErrorCode } from '../../errors.js';
import type { TransportCounters } from '../../transport/counters.js';
import type { SnapshotAttempt } from '../event.js';
import type { Consistency } from '../options.js';

/** A count for each name. Names with the count 0 are absent. */
export type Tally<Name extends string> = Readonly<Partial<Record<Name, number>>>;

/**
 * Counters and histograms of a node since it was opened, and the current length of its queues. Durations are
 * in milliseconds.
 */
export interface RaftMetrics {
  readonly proposals: {
    /** Proposals made at this node that were committed and applied. */
    readonly accepted: number;
    /** Proposals made at this node that failed, by error code. */
    readonly failed: Tally<RaftErrorCode>;
    /** The time from `propose` to the result. */
    readonly latency: HistogramData;
  };
  readonly reads: {
    readonly served: Tally<Consistency>;
    readonly failed: Tally<RaftErrorCode>;
    /** The duration of reads that had to wait for a confirmation of leadership or for entries to be applied. */
    readonly latency: HistogramData;
  };
  readonly log: {
    readonly committed: number;
    readonly applied: number;
    /** Bytes of the commands that the state machine has applied. */
    readonly appliedBytes: number;
    /** Durable writes, each with one sync. */
    readonly writes: number;
    readonly writtenBytes: number;
    /** The time from the start of a write until it was durable. */
    readonly writeDuration: HistogramData;
    /** Number of entries for each sync. */
    readonly batch: HistogramData;
  };
  readonly messages: {
    readonly sent: Tally<MessageType>;
    readonly received: Tally<MessageType>;
  };
  /** null when the transport does not count. */
  readonly transport: Readonly<TransportCounters> | null;
  readonly elections: {
    /** Campaigns for votes; pre-votes are not counted. */
    readonly started: number;
    readonly won: number;
    readonly leaderChanges: number;
    readonly stepDowns: Tally<StepDownReason>;
  };
  readonly replication: {
    /** Append requests that followers rejected because their logs differed. */
    readonly rejected: number;
  };
  readonly snapshots: {
    /** Snapshots that this node has taken and saved. */
    readonly taken: number;
    readonly takeDuration: HistogramData;
    /** Snapshots that were sent completely to a follower. */
    readonly sent: number;
    /** Snapshots that were received from a leader and saved. */
    readonly installed: number;
    /** The time from the first piece until the snapshot was installed. */
    readonly installDuration: HistogramData;
    /** Failed attempts, by kind. Each is retried. */
    readonly failed: Tally<SnapshotAttempt>;
  };
  readonly storage: {
    /** Failed writes. Each retry counts. */
    readonly failedWrites: number;
    /** Writes that took longer than `timing.stallMs`. */
    readonly stalls: number;
    /** Duration of the stalls that have ended. */
    readonly stallDuration: HistogramData;
  };
  readonly queues: {
    /** Calls without a result yet. */
    readonly openCalls: number;
    /** Messages that wait for the disk. */
    readonly heldMessages: number;
    /** Committed entries that wait for the state machine. */
    readonly unapplied: number;
  };
}

/** Numbers of messages sent to a peer and received from it, by type, since this node was opened. */
export interface PeerTraffic {
  readonly sent: Tally<MessageType>;
  readonly received: Tally<MessageType>;
}

/** The distribution of all values observed since the start. */
export interface HistogramData {
  readonly count: number;
  readonly sum: number;
  /** The largest value. 0 if there is none. */
  readonly max: number;
  /** The highest value of each bucket, in rising order. One more bucket counts all values above the last bound. */
  readonly bounds: readonly number[];
  /** The number of values in each bucket, not cumulative. Has one element more than `bounds`. */
  readonly counts: readonly number[];
}

/**
 * Estimates the quantile `q`, from 0 to 1: p99 is `quantile(data, 0.99)`. The result is in the same bucket as
 * the exact quantile and never above the largest value. 0 if there are no values.
 */
export function quantile({ count, max, bounds, counts }: HistogramData, q: number): number {
  const wanted = q * count;
  let below = 0;
  for (const [bucket, inside] of counts.entries()) {
    if (inside === 0 || below + inside < wanted) {
      below += inside;
      continue;
    }
    const from = bounds[bucket - 1] ?? 0;
    const to = Math.min(bounds[bucket] ?? max, max);
    return from + (to - from) * Math.max(0, (wanted - below) / inside);
  }
  return max;
}
