import type { NodeId } from '../core/entry.js';
import type { Bound } from '../driver/calls/bounded.js';
import type { Failures } from '../driver/calls/failures.js';
import type { Scheduler } from '../driver/clock.js';
import type { Meters } from '../driver/observability/meters.js';
import type { RaftNodeOptions } from '../driver/options.js';

/** All that typed state and an embedded node use of a `RaftNode` besides its public members. */
export interface NodeInternals {
  /** The options with which the node was opened. */
  readonly options: RaftNodeOptions<unknown>;
  /** Aborts when the node begins to close. */
  readonly closing: AbortSignal;
  /** The node's clock, which is simulated in a simulation. */
  readonly clock: Scheduler;
  /** The timeout of a call that names none. */
  readonly defaultTimeoutMs: number;
  /** Waits for work until its timeout passes on the node's clock, or its signal aborts. */
  bounded<T>(work: Promise<T>, bound: Omit<Bound, 'clock'>): Promise<T>;
  /** Makes the errors of calls, with what the node knows about its leader. */
  readonly failures: Pick<
    Failures,
    'aborted' | 'commandFailed' | 'deadline' | 'refusedBySessions' | 'stopped'
  >;
  readonly meters: Pick<Meters, 'pauses' | 'takeLongest'>;
  /** Whether the node has reported `volume-lost`, which takes a few seconds. */
  isVolumeLost(): boolean;
  /** Whether a start at this moment would find the log and the latest snapshot. */
  isVolumeInPlace(): Promise<boolean>;
  isConnected(peer: NodeId): boolean;
  /** Followers that hear the leader, but cannot connect to it. A follower reports itself, and a leader its followers. */
  cutOff(): NodeId[];
  /** `RaftNode.unreadiness`, regardless of whether this node can forward requests to its leader. */
  replicaUnreadiness(): string | null;
  /** Whether the node has applied what was committed a moment ago. Cheap enough for each entry. */
  isUpToDate(): boolean;
  /** Sends the messages that the node has delayed for this peer. */
  sendWaiting(peer: NodeId): void;
  /**
   * Changes attributes of the node while it runs. null removes one. The cluster records them as
   * soon as it can.
   */
  announce(attributes: Readonly<Record<string, string | null>>): void;
}
