import type { CoreEvent } from '../core/event.js';
import type { Limits, Timing } from '../core/options.js';
import type { FaultEvent } from '../transport/faults/fault.js';
import type { SessionEvent } from '../replica/sessions/session-event.js';

/** Why a node with an empty log does not bootstrap a cluster yet. The message of `founding-waits` explains it. */
export type FoundingObstacle =
  | 'listening'
  | 'unanswered'
  | 'other-node'
  | 'other-kind'
  | 'no-list'
  | 'different-list'
  | 'not-listed'
  | 'first-founds'
  | 'joining'
  | 'bound'
  | 'known-elsewhere'
  | 'returning'
  | 'not-a-member'
  | 'several-clusters'
  | 'restored-beside-cluster'
  | 'different-backups'
  | 'former-data';

/** The step that failed in `snapshot-failed`. */
export type SnapshotAttempt = 'take' | 'send' | 'receive' | 'restore' | 'compact';

/** The events of a node that do not come from its core: about disk, network, snapshots, bootstrapping and sessions. */
export type RunnerEvent =
  | SessionEvent
  | FaultEvent
  | { readonly type: 'started'; readonly lastIndex: number; readonly term: number }
  /** The process had ended in the middle of a write. The incomplete part was removed from the end of the log. */
  | {
      readonly type: 'torn-write-cut';
      readonly file: string;
      readonly offset: number;
      readonly bytes: number;
    }
  /**
   * The log's term was older than that of the latest snapshot, and has been raised to it. Either an earlier
   * version, which did not order the two writes, crashed between them, or the log is an older copy.
   */
  | {
      readonly type: 'log-older-than-snapshot';
      readonly logTerm: number;
      /** Index and term of the snapshot. */
      readonly index: number;
      readonly term: number;
    }
  /** At the start, the configuration has another address for this node than its transport. */
  | { readonly type: 'address-differs'; readonly recorded: string; readonly own: string }
  /** This node bootstraps a cluster with the members in its list, itself included. */
  | { readonly type: 'founding'; readonly clusterId: string; readonly members: readonly string[] }
  /** The attempt to bootstrap the cluster failed. The node tries again. */
  | { readonly type: 'founding-failed'; readonly error: string }
  /**
   * This node has a list of initial members, but is in no cluster yet, or it was recovered and has
   * not taken over yet. The message says why, and what to do.
   */
  | { readonly type: 'founding-waits'; readonly why: FoundingObstacle; readonly message: string }
  /**
   * The cluster `clusterId` claims this node or a member in its list, or has replaced this node's
   * cluster. This node has stopped serving requests, so that the two clusters do not both take
   * writes. The message says what to do.
   */
  | { readonly type: 'founded-twice'; readonly clusterId: string; readonly message: string }
  /** All known members of the second cluster have left it. This node serves again. */
  | { readonly type: 'second-cluster-gone' }
  /**
   * `peer` belongs to the cluster `clusterId`, which claims this node but has no leader. This node keeps serving. Reported
   * once a minute. The message says what to do.
   */
  | {
      readonly type: 'stranger-refused';
      readonly peer: string;
      readonly clusterId: string;
      readonly message: string;
    }
  /** This node adds a member again that has returned with a new, empty volume. */
  | { readonly type: 'taking-back'; readonly peer: string }
  /** A member with a new volume could not be added again. It retries its request every second. */
  | { readonly type: 'not-taken-back'; readonly peer: string; readonly reason: string }
  /** The peer rejects this node, because it runs on a copy of a member's volume. */
  | { readonly type: 'refused-as-copy'; readonly peer: string; readonly reason: string }
  /** The configuration now has a new address for the peer, on this node's request. */
  | {
      readonly type: 'address-recorded';
      readonly peer: string;
      readonly before: string;
      readonly address: string;
    }
  /**
   * The cluster has enabled these features permanently. A program that lacks one cannot run in it.
   */
  | { readonly type: 'features-enabled'; readonly features: readonly string[] }
  /** This blank node now belongs to the cluster of a leader or candidate that has contacted it. */
  | { readonly type: 'adopted'; readonly clusterId: string }
  /** This blank node could not store the id of the cluster, so it dropped the leader's or candidate's message. */
  | { readonly type: 'adoption-failed'; readonly clusterId: string; readonly error: string }
  /** The connection for this node's requests to the peer is open. */
  | { readonly type: 'peer-connected'; readonly peer: string }
  /** The connection for this node's requests to the peer has closed. */
  | { readonly type: 'peer-disconnected'; readonly peer: string; readonly error: string | null }
  /** The connection for the peer's requests to this node has closed. */
  | { readonly type: 'peer-lost'; readonly peer: string; readonly reason: string }
  /** The DNS lookup of a peer's host name takes more than a second. Reported at most once a minute for each name. */
  | { readonly type: 'slow-lookup'; readonly host: string }
  /** A connection to this node was rejected, or closed because of invalid data. */
  | { readonly type: 'connection-refused'; readonly remote: string; readonly reason: string }
  /** A write to the disk failed. It is retried until it succeeds. */
  | { readonly type: 'write-failed'; readonly error: string }
  /** The log was deleted or replaced. The node rejects writes until it restarts. Before that, `exportSnapshot` can save its state. */
  | { readonly type: 'volume-lost'; readonly reason: string }
  /** The disk has completed no part of a write for `ms` milliseconds. It counts as failed until the write ends. */
  | { readonly type: 'disk-stalled'; readonly ms: number }
  /** The stalled write has ended, `ms` milliseconds after the disk's last progress. */
  | { readonly type: 'disk-recovered'; readonly ms: number }
  /** `held` messages wait for the disk, which is the limit. The oldest are dropped until a write is durable. */
  | { readonly type: 'outbox-full'; readonly held: number }
  /** Settings were changed while the node runs. Contains the new values of the changed ones. */
  | {
      readonly type: 'reconfigured';
      readonly timing: Partial<Timing>;
      readonly limits: Partial<Limits>;
    }
  /** The tap threw an error and was removed. */
  | { readonly type: 'tap-failed'; readonly error: string }
  /** The autopilot removed a server that had been silent for `silentMs` milliseconds. */
  | { readonly type: 'autopilot-removed'; readonly peer: string; readonly silentMs: number }
  /** In a dry run, the autopilot would remove this server. */
  | { readonly type: 'autopilot-would-remove'; readonly peer: string; readonly silentMs: number }
  | { readonly type: 'autopilot-failed'; readonly peer: string; readonly error: string }
  | {
      /** A snapshot of this node's own state is durable. */
      readonly type: 'snapshot-taken';
      readonly index: number;
      readonly term: number;
      readonly bytes: number;
      readonly durationMs: number;
    }
  /** The leader's snapshot has replaced the state of the state machine. */
  | { readonly type: 'snapshot-restored'; readonly index: number }
  | {
      /** The step is retried later, by this node or by the leader. */
      readonly type: 'snapshot-failed';
      readonly attempt: SnapshotAttempt;
      readonly error: string;
    }
  | { readonly type: 'stopping' }
  /** The state machine or the core threw an error, so the node stops. */
  | { readonly type: 'failed'; readonly error: string };

/**
 * An event of this node. `seq` increases by one with each event, so a reader can detect missing ones. `at` is in
 * milliseconds of a monotonic clock, and `time` in milliseconds of the wall clock.
 */
export type RaftEvent = (CoreEvent | RunnerEvent) & {
  readonly seq: number;
  readonly at: number;
  readonly time: number;
};

/** Replaces events that were dropped, because the reader was too slow or started too late. */
export interface DroppedEvents {
  readonly type: 'dropped';
  readonly count: number;
}
