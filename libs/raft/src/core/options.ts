import type { Entries, HardState, LogIndex, NodeId, Term } from './entry.js';
import type { LogBase, SnapshotInfo } from './snapshot.js';

/** Timing of elections and heartbeats (paper §5.6), in milliseconds. */
export interface Timing {
  /** Interval of the leader's heartbeats. Default 100. */
  readonly heartbeatMs: number;
  /** Range of the random election timeouts. Default [500, 1000]. */
  readonly electionMs: readonly [min: number, max: number];
  /**
   * If the disk completes no part of a write for this time, the node has a storage fault until the write ends: it rejects
   * writes, steps down and does not campaign. Default twice the longest election timeout.
   */
  readonly stallMs: number;
}

/** How a node takes part in elections. The nodes of a cluster may have different values. */
export interface Elections {
  /**
   * Whether the node asks before an election whether it could win (PreVote, thesis §9.6). Without this, a node that was
   * isolated deposes the leader when it returns. Default true.
   */
  readonly preVote: boolean;
  /**
   * From 0 to 10. Nodes with a higher priority are elected first: after the loss of a leader, a node delays its first election by
   * `(10 - priority) / 10 * electionMs[0]`. With priority 0, the node starts no election unless it is the only voter, but it accepts a
   * leadership transfer. If only nodes with priority 0 could win an election, the cluster has no leader. Default 10.
   */
  readonly priority: number;
}

/** Limits of memory and messages. Sizes are in bytes. */
export interface Limits {
  /** Size of the entries in one append request. A larger single entry is sent alone. Default 1 MiB. */
  readonly maxAppendBytes: number;
  /** Number of entries in one append request. Default 1024. */
  readonly maxAppendEntries: number;
  /** Number of in-flight append requests, or chunks of a snapshot, to one follower. Default 16. */
  readonly maxInflight: number;
  /**
   * Size of the entries in in-flight append requests to one follower. No request with entries is sent once it is reached,
   * so the last one may exceed it. Also limits the chunks of a snapshot. Default 16 MiB.
   */
  readonly maxInflightBytes: number;
  /**
   * Limits the size of entries that wait. Default 64 MiB.
   * - Proposals are rejected with `overloaded` when the uncommitted entries reach this size.
   * - A leader delays commits while the committed entries that are not yet on its own disk exceed both this size and 4 MiB.
   * - A follower delays its acknowledgements while the entries that it still has to apply exceed this size.
   */
  readonly maxUncommittedBytes: number;
  /** Number of waiting reads and forwarded requests. Further ones are rejected with `overloaded`. Default 65,536. */
  readonly maxWaiting: number;
  /**
   * A snapshot is taken after this number of applied entries, but see `snapshotPercent`. Default
   * 100,000. A node reads its whole log into memory at startup, and keeps new entries there for as
   * long as its snapshots fail.
   */
  readonly snapshotEntries: number;
  /** A snapshot is also taken when the applied entries since the last one have this size. Default 64 MiB. */
  readonly snapshotBytes: number;
  /**
   * Lets the log on disk grow beyond `snapshotEntries` and `snapshotBytes`, up to this percentage of the last snapshot's size (thesis
   * §5.1.2). `snapshotEntries` and `snapshotBytes` then limit the applied entries that stay in memory. The members also take their
   * snapshots in turns, starting when the log has reached half of its limit. Beyond 48 MiB, the log's size includes a sector for each write.
   * 0 disables both the additional growth and the turns. Default 100, but 0 if `snapshotEntries` or `snapshotBytes` is given.
   */
  readonly snapshotPercent?: number;
  /**
   * Number of entries that the log keeps although a snapshot covers them, so that a slightly lagging follower needs no
   * snapshot. Their size is limited by `snapshotBytes`. Default 10,000.
   */
  readonly trailingEntries: number;
}

export const defaultTiming: Timing = { heartbeatMs: 100, electionMs: [500, 1000], stallMs: 2000 };

export const maxPriority = 10;

export const defaultElections: Elections = { preVote: true, priority: maxPriority };

/**
 * `maxInflight` is low on purpose. More pipelined requests do not increase the throughput once disk and network are busy.
 * They only wait in the follower's queue and increase the latency of later entries (hashicorp/raft 1.5 reduced its limit
 * from 130 to 2 for this reason).
 */
export const defaultLimits: Limits = {
  maxAppendBytes: 1024 * 1024,
  maxAppendEntries: 1024,
  maxInflight: 16,
  maxInflightBytes: 16 * 1024 * 1024,
  maxUncommittedBytes: 64 * 1024 * 1024,
  maxWaiting: 65_536,
  snapshotEntries: 100_000,
  snapshotBytes: 64 * 1024 * 1024,
  snapshotPercent: 100,
  trailingEntries: 10_000,
};

/** Options that can be changed while a node runs. */
export interface Tuning {
  readonly timing: Timing;
  readonly limits: Limits;
}

/** The identity, the stored state and the options of a core. It gets time and randomness from outside. */
export interface CoreOptions extends Tuning {
  readonly id: NodeId;
  readonly incarnation: string;
  readonly hardState: HardState;
  /** The last compacted entry of the stored log. */
  readonly base: LogBase;
  /** The entries after `base`. */
  readonly entries: Entries;
  /** The stored commit index, which may be lower than the real one. */
  readonly commitIndex: LogIndex;
  /** The latest snapshot in the store. The state machine must have been restored from it. */
  readonly snapshot: SnapshotInfo | null;
  /** Whether the driver can read entries from the log store. Otherwise those that a follower needs stay in memory. */
  readonly readsLog?: boolean;
  /** The stored value of `RaftCore.rollback`. */
  readonly rollback?: Rollback | null;
  readonly elections: Elections;
  /** Whether this node promises its leader to elect no other for a while, and uses such promises when it leads. */
  readonly leaseReads: boolean;
  /** Returns a random number from [0, 1), for election timeouts. */
  readonly random: () => number;
  /** Time of the start, on the same clock as `now` of each step. */
  readonly now: number;
}

/** The term and the entry that a rolled-back volume is known to have had. */
export interface Rollback {
  readonly term: Term;
  readonly index: LogIndex;
}
