import type { PlacedConfiguration } from './configuration.js';
import type { LogIndex, NodeId, Term } from './entry.js';

/** The last entry that a log has compacted; index 0 if it has all entries. */
export interface LogBase {
  readonly index: LogIndex;
  readonly term: Term;
}

export const noBase: LogBase = { index: 0, term: 0 };

/**
 * Metadata of a snapshot (paper §7): index and term of its last entry, and the latest configuration up to that entry. The
 * snapshot contains the state exactly after that entry.
 */
export interface SnapshotMeta extends LogBase {
  readonly configuration: PlacedConfiguration;
}

/** A stored snapshot. Snapshots of different nodes at the same index may have different bytes. */
export interface SnapshotInfo extends SnapshotMeta {
  /** Identifies these exact bytes, so that an interrupted transfer can be continued. */
  readonly id: string;
  /** Size of the snapshot, as it is sent to followers. */
  readonly bytes: number;
}

/** A snapshot that this node is receiving from a leader. */
export interface Installing {
  readonly snapshot: SnapshotInfo;
  /** The sender and its session, for the responses. */
  readonly from: NodeId;
  readonly session: number;
  /** The store has the first `received` bytes. */
  readonly received: number;
  /** The consecutive chunks that wait for the store, oldest first. */
  readonly storing: readonly { readonly offset: number; readonly end: number }[];
}

/** A task for the driver. Tasks must be executed in order. */
export type SnapshotTask =
  /** Take a snapshot, unless one is being taken: the latest is too old for a follower. */
  | { readonly type: 'take' }
  /** Read a chunk of a snapshot for a follower. The input `snapshot-read` returns it. */
  | {
      readonly type: 'read';
      readonly to: NodeId;
      readonly session: number;
      readonly snapshot: SnapshotInfo;
      readonly offset: number;
    }
  /** Read entries for a follower from the log store. The input `entries-read` returns them. */
  | {
      readonly type: 'read-entries';
      readonly to: NodeId;
      readonly from: LogIndex;
      readonly maxBytes: number;
    }
  /** Store a chunk of the leader's snapshot. The input `snapshot-stored` reports the result. */
  | {
      readonly type: 'store';
      readonly snapshot: SnapshotInfo;
      readonly offset: number;
      readonly data: Uint8Array;
    }
  /** Restore the state machine from this snapshot. The entries after it follow as `committed`. */
  | { readonly type: 'restore'; readonly snapshot: SnapshotInfo }
  /** Discard the entries up to this index in the log store. A snapshot covers them. See `LogStore.compact`. */
  | { readonly type: 'compact'; readonly upTo: LogIndex; readonly keepAfter: LogIndex };
