import type { PlacedConfiguration } from './configuration.js';
import type { StorageFault } from './disk-progress.js';
import type { LogIndex, NodeId, Term } from './entry.js';
import type { VoteRefusal } from './message.js';

/** The role of a node (paper figure 4). A pre-candidate asks the voters whether it could win an election. */
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/**
 * How a leader replicates to a follower. `probe`: one request at a time; `replicate`: pipelined requests; `snapshot`: a
 * snapshot, because the log no longer has the entries that the follower needs.
 */
export type ProgressState = 'probe' | 'replicate' | 'snapshot';

/** Why a leader stepped down. */
export type StepDownReason =
  | 'higher-term'
  | 'lost-quorum'
  | 'removed'
  | 'storage-fault'
  | 'transferred';

/** Events of the core, for logs and dashboards. The algorithm does not depend on them. */
export type CoreEvent =
  | { readonly type: 'role-changed'; readonly role: Role; readonly term: Term }
  | { readonly type: 'leader-changed'; readonly leader: NodeId | null; readonly term: Term }
  | {
      /** This node is going to start an election. */
      readonly type: 'election-timeout';
      readonly term: Term;
      readonly lastLeader: NodeId | null;
      readonly cause: 'timeout' | 'disconnected' | 'transfer' | 'asked' | 'stalled';
    }
  | {
      readonly type: 'election-started';
      readonly term: Term;
      readonly preVote: boolean;
      /** The smallest number of votes with which this node can win. */
      readonly votesNeeded: number;
    }
  | {
      /** A voter has responded to this candidate. */
      readonly type: 'vote-received';
      readonly from: NodeId;
      readonly term: Term;
      readonly preVote: boolean;
      readonly refusal: VoteRefusal | null;
      readonly tally: number;
      /** The smallest tally with which this node can win. It can increase during joint consensus. */
      readonly votesNeeded: number;
    }
  | {
      /** This node has responded to a candidate. */
      readonly type: 'vote-cast';
      readonly candidate: NodeId;
      readonly term: Term;
      readonly preVote: boolean;
      readonly refusal: VoteRefusal | null;
    }
  | { readonly type: 'election-won'; readonly term: Term; readonly tally: number }
  | { readonly type: 'stepped-down'; readonly term: Term; readonly reason: StepDownReason }
  | {
      readonly type: 'configuration-changed';
      readonly configuration: PlacedConfiguration;
      readonly committed: boolean;
    }
  /** This node is no longer a member: the committed configuration at `index` does not contain it. */
  | { readonly type: 'removed'; readonly index: LogIndex }
  | { readonly type: 'replication-started'; readonly peer: NodeId; readonly next: LogIndex }
  | { readonly type: 'replication-stopped'; readonly peer: NodeId }
  /** This leader commits nothing, because these peers do not receive or store its entries. The others may replace it. */
  | { readonly type: 'replication-stalled'; readonly peers: readonly NodeId[] }
  | {
      readonly type: 'append-rejected';
      readonly peer: NodeId;
      readonly next: LogIndex;
    }
  | {
      readonly type: 'progress-changed';
      readonly peer: NodeId;
      readonly state: ProgressState;
      readonly next: LogIndex;
    }
  | {
      readonly type: 'log-truncated';
      readonly from: LogIndex;
      readonly to: LogIndex;
      readonly term: Term;
    }
  /** The log has discarded the entries up to this index, which a snapshot covers. */
  | { readonly type: 'log-compacted'; readonly upTo: LogIndex }
  | {
      /** The leader cannot read entries for a follower from its disk. If that lasts, it sends a snapshot instead. */
      readonly type: 'log-read-failed';
      readonly peer: NodeId;
      readonly index: LogIndex;
      readonly error: string;
    }
  | {
      /** The leader sends a snapshot, because the follower needs entries that the log has discarded. */
      readonly type: 'snapshot-sending';
      readonly peer: NodeId;
      readonly index: LogIndex;
      readonly bytes: number;
    }
  | { readonly type: 'snapshot-sent'; readonly peer: NodeId; readonly index: LogIndex }
  | {
      /** This node has started to receive a snapshot from the leader. */
      readonly type: 'snapshot-receiving';
      readonly peer: NodeId;
      readonly index: LogIndex;
      readonly bytes: number;
    }
  /** The received snapshot is durable, and everything up to `index` is committed on this node. */
  | { readonly type: 'snapshot-installed'; readonly index: LogIndex; readonly term: Term }
  | { readonly type: 'transfer-started'; readonly to: NodeId }
  | { readonly type: 'transfer-ended'; readonly to: NodeId; readonly succeeded: boolean }
  | {
      /** A peer has another incarnation than the member with its id. Its responses do not count. */
      readonly type: 'identity-mismatch';
      readonly peer: NodeId;
      readonly incarnation: string;
    }
  | {
      /** This node has lost data that it had acknowledged to `peer`. It does not vote until it has caught up. */
      readonly type: 'rolled-back';
      readonly peer: NodeId;
      /** The term and the entry that this node had acknowledged. */
      readonly term: Term;
      readonly index: LogIndex;
      /** The end of its log now. */
      readonly lastIndex: LogIndex;
    }
  /** This node was rolled back, and has now stored the committed entries up to `index`. It votes again. */
  | { readonly type: 'rollback-repaired'; readonly index: LogIndex }
  /** A peer has lost data that it had acknowledged. It does not vote until it has caught up. */
  | { readonly type: 'peer-rolled-back'; readonly peer: NodeId }
  /** The disk accepts no writes; null when it works again. */
  | { readonly type: 'storage-fault'; readonly fault: StorageFault | null }
  /** An invalid message was ignored. */
  | { readonly type: 'bad-message'; readonly peer: NodeId; readonly reason: string };
