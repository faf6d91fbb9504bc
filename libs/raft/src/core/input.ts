import type { Acknowledged } from './acknowledgements.js';
import type { ChangeRequest, Member } from './configuration.js';
import type { StorageFault } from './disk-progress.js';
import type { NewCommand, LogIndex, NodeId } from './entry.js';
import type { EntryBatch } from './entry-batch.js';
import type { Message } from './message.js';
import type { Limits, Timing } from './options.js';
import type { SnapshotInfo } from './snapshot.js';

/** An input of `RaftCore.step`. */
export type Input =
  /** Time has reached `nextDeadline`. */
  | { readonly type: 'tick' }
  | {
      readonly type: 'message';
      readonly from: NodeId;
      /** The sender's incarnation, from the handshake of its connection. */
      readonly incarnation: string;
      readonly message: Message;
    }
  /** The connection from this peer has closed. If the peer is the leader, it may have failed. */
  | { readonly type: 'peer-disconnected'; readonly peer: NodeId }
  /** The connection to this peer has opened, closed, or failed to open. The peer may have restarted with an older log. */
  | { readonly type: 'connection-changed'; readonly peer: NodeId; readonly connected: boolean }
  /** In a handshake, a peer has reported the term and the entry that it knows this node to have stored. */
  | { readonly type: 'acknowledged'; readonly peer: NodeId; readonly seen: Acknowledged }
  /** A peer has said in a handshake that it was rolled back. */
  | { readonly type: 'peer-rolled-back'; readonly peer: NodeId }
  /** This write and all before it are durable. */
  | { readonly type: 'persisted'; readonly write: number }
  /** This write has failed. The driver retries it; `persisted` follows when it succeeds. */
  | {
      readonly type: 'persist-failed';
      readonly write: number;
      readonly fault: Exclude<StorageFault, 'stalled'>;
    }
  /** The current write takes too long. `persisted` or `persist-failed` follows when it ends. */
  | { readonly type: 'disk-stalled' }
  /** The driver has stored a snapshot of this node's state machine. */
  | { readonly type: 'snapshot-taken'; readonly snapshot: SnapshotInfo }
  /** Frees the memory of older entries. The state machine has applied those up to `appliedIndex`. */
  | { readonly type: 'evict-entries'; readonly appliedIndex: LogIndex }
  /** A stored snapshot covers the entries up to this index. Followers must get the snapshot, never these entries. */
  | { readonly type: 'drop-entries'; readonly upTo: LogIndex }
  /** The entries of the log store from `from` on for a follower, or why they cannot be read. */
  | {
      readonly type: 'entries-read';
      readonly to: NodeId;
      readonly from: LogIndex;
      readonly result: EntryBatch | { readonly error: string };
    }
  /** A chunk of a snapshot for a follower; `data` is null when it cannot be read. */
  | {
      readonly type: 'snapshot-read';
      readonly to: NodeId;
      readonly session: number;
      readonly snapshot: SnapshotInfo;
      readonly offset: number;
      readonly data: Uint8Array | null;
    }
  /**
   * The store now has the first `received` bytes of the leader's snapshot; 0 after a failure. If it has all bytes, the
   * snapshot is verified and durable.
   */
  | {
      readonly type: 'snapshot-stored';
      readonly snapshot: SnapshotInfo;
      readonly received: number;
    }
  /** Changes timing and limits. The driver has validated them. */
  | { readonly type: 'reconfigure'; readonly timing: Timing; readonly limits: Limits }
  /** Makes a blank node the first voter of a new cluster, the only one unless there are `others`. */
  | {
      readonly type: 'bootstrap';
      readonly id: number;
      readonly member: Member;
      readonly others?: readonly Member[];
      /** The features that all of them have. */
      readonly features?: readonly string[] | undefined;
    }
  | {
      readonly type: 'propose';
      readonly id: number;
      readonly commands: readonly NewCommand[];
      /** Whether a follower may forward the commands to the leader. */
      readonly forward: boolean;
    }
  | {
      readonly type: 'read';
      readonly id: number;
      readonly forward: boolean;
      /** Whether a leader with a lease may serve the read without a round of heartbeats. */
      readonly lease: boolean;
    }
  | {
      readonly type: 'change-membership';
      readonly id: number;
      readonly change: ChangeRequest;
      readonly forward: boolean;
    }
  /** If `to` is null, the leader chooses the voter with the most up-to-date log. */
  | { readonly type: 'transfer-leadership'; readonly id: number; readonly to: NodeId | null }
  /** Makes this node inactive because another cluster claims it, or active again. */
  | { readonly type: 'retire'; readonly isRetired: boolean }
  /** Starts an election now. */
  | { readonly type: 'campaign'; readonly id: number };
