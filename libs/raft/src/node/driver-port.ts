import type { Entry, LogIndex, NodeId } from '../core/entry.js';
import type { CoreEvent } from '../core/event.js';
import type { Input } from '../core/input.js';
import type { Message } from '../core/message.js';
import type { Tuning } from '../core/options.js';
import type { SnapshotInfo, SnapshotMeta } from '../core/snapshot.js';
import type { FailedEntry } from '../errors.js';
import { type Failures } from './calls/failures.js';
import type { RunnerEvent } from './event.js';
import { type Meters } from './watching/meters.js';

/** What the parts of a driver may ask of it. Each part picks the members that it uses. */
export interface DriverPort {
  readonly meters: Meters;
  readonly failures: Failures;
  readonly tuning: Tuning;
  /** Passes an input to the core, and performs its effects. */
  step(input: Input): void;
  send(to: NodeId, message: Message): void;
  /** Reports an event. */
  tell(event: CoreEvent | RunnerEvent): void;
  /** Stops the node. @param what threw the error */
  fail(what: string, cause: unknown, entry?: FailedEntry): void;
  /** The leader that this node follows, or itself. */
  readonly leaderId: NodeId | null;
  /** Whether this node is connected to the leader, or leads itself. */
  readonly isLeaderReachable: boolean;
  /** Whether there is a leader, but no connection to it. A forwarded request would be lost without an answer. */
  readonly isLeaderCutOff: boolean;
  /** Whether this node is blank and will join a cluster automatically. */
  readonly awaitsCluster: boolean;
  /** The greatest possible age of this node's state, in milliseconds. */
  staleness(): number;
  /** All log writes up to this id are durable. */
  persisted(write: number): void;
  /** The log writes up to this id have failed. They will be repeated. */
  persistFailed(write: number, error: unknown): void;
  /** The disk has made no progress for `ms` milliseconds. */
  diskStalled(ms: number): void;
  /** The stalled write has succeeded or failed, `ms` milliseconds after its last progress. */
  diskRecovered(ms: number): void;
  apply(entry: Entry): void;
  /** Entries were applied. */
  advanced(): void;
  /** The metadata of a snapshot of the present state. */
  snapshotMeta(): SnapshotMeta;
  /** This node's place among the members, in [0, 1). */
  readonly snapshotTurn: number;
  /** See `RaftExtensions.neverReplayUpTo`. */
  readonly neverReplayUpTo: LogIndex;
  /** The state is about to be replaced. No entries are applied until `stateRestored`. */
  holdState(): void;
  stateRestored(snapshot: SnapshotInfo): void;
}
