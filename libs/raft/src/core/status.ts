import type { PlacedConfiguration } from './configuration.js';
import type { StorageFault } from './disk-progress.js';
import type { LogIndex, NodeId, Term } from './entry.js';
import type { ProgressState, Role } from './event.js';
import type { Timing } from './options.js';

/** The progress of a snapshot transfer from a leader to a follower. */
export interface SnapshotTransfer {
  readonly index: LogIndex;
  /** Number of bytes that the follower has stored, of `bytes`. */
  readonly receivedBytes: number;
  readonly bytes: number;
}

/** The leader's view of the replication to a follower (paper figure 2: matchIndex, nextIndex). */
export interface PeerProgress {
  readonly id: NodeId;
  readonly state: ProgressState;
  readonly match: LogIndex;
  readonly next: LogIndex;
  /** Number of append requests without a response. */
  readonly inflight: number;
  /** The snapshot that the follower receives, because it needs entries that the log has compacted. */
  readonly snapshot: SnapshotTransfer | null;
  /** Milliseconds since the last message from the follower; null for none in this term. */
  readonly lastContactMs: number | null;
}

/** The state of a node at one time. */
export interface CoreStatus {
  readonly id: NodeId;
  readonly role: Role;
  readonly term: Term;
  readonly votedFor: NodeId | null;
  readonly leader: NodeId | null;
  readonly configuration: PlacedConfiguration;
  /** Whether the entry of `configuration` is committed. */
  readonly configurationCommitted: boolean;
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  readonly commitIndex: LogIndex;
  /** Last index of the log on this node's disk. */
  readonly durableIndex: LogIndex;
  /** Milliseconds since the last message from the leader; null on a leader, and if there was none. */
  readonly leaderContactMs: number | null;
  /** Milliseconds until this node starts an election; null on a leader, and on a node that would not start one. */
  readonly electionInMs: number | null;
  /** Replication to each follower. Empty unless this node is the leader. */
  readonly peers: readonly PeerProgress[];
  /** Followers that lack entries which were committed more than a moment ago. Empty unless this node is the leader. */
  readonly lagging: readonly NodeId[];
  /**
   * Members that have restarted without data that they had acknowledged, and have not caught up yet. A node reports itself,
   * and a leader its followers.
   */
  readonly rolledBack: readonly NodeId[];
  /** The target of the current leadership transfer. */
  readonly transferTo: NodeId | null;
  /** The current timing. */
  readonly timing: Timing;
  /** Whether this node has been removed from the cluster. It is inactive until it is added again. */
  readonly removed: boolean;
  /** The snapshot that this node is receiving from the leader. */
  readonly installing: SnapshotTransfer | null;
  /** Index of the latest snapshot in this node's store; 0 for none. */
  readonly snapshotIndex: LogIndex;
  /** Why the disk accepts no writes. Until a write succeeds, this node rejects writes and does not lead. */
  readonly storageFault: StorageFault | null;
}
