import type { Member, PlacedConfiguration } from '../core/configuration.js';
import type { StorageFault } from '../core/disk-progress.js';
import type { Effects } from '../core/effects.js';
import type { LogIndex, NodeId, Term } from '../core/entry.js';
import type { Input } from '../core/input.js';
import type { Tuning } from '../core/options.js';
import type { SnapshotMeta } from '../core/snapshot.js';
import type { CoreStatus } from '../core/status.js';
import type { RaftError } from '../errors.js';
import type { Scheduler } from './clock.js';
import type { Peers } from '../cluster/peers.js';
import type { LogIo } from './effects/log-io.js';
import type { Replica } from '../replica/sessions/replica.js';
import type { SnapshotIo } from './snapshots/snapshot-io.js';
import type { EventRing } from './watching/event-ring.js';

/** The members of `RaftCore` that the driver uses. */
export interface Core {
  readonly configuration: PlacedConfiguration;
  readonly leader: NodeId | null;
  readonly term: Term;
  readonly storageFault: StorageFault | null;
  readonly leaving: readonly Member[];
  step(now: number, input: Input, wall: number): Effects;
  /** The greatest possible age of the state after the entry at `appliedIndex`, in milliseconds. */
  staleness(now: number, wall: number, appliedIndex: LogIndex): number;
  nextDeadline(): number;
  status(now: number): CoreStatus;
  snapshotMeta(index: LogIndex): SnapshotMeta;
}

/** The node that a driver belongs to. */
export interface DriverOwner {
  /** What a blank node waits for before it joins a cluster automatically, as a sentence. null if it does not wait. */
  awaited(): string | null;
  /** Why the node does not serve beside a second cluster, and what to do. null if it knows none. */
  conflict(): string | null;
  /** Why members refuse this node's program, and what to do. null if none does. */
  refusal?(): string | null;
  /** The node needs connections to these peers: the members, and removed members that do not know it yet. */
  configured(peers: readonly Member[]): void;
  /** The status may have changed. */
  changed(): void;
  /** The driver has stopped because of this error. */
  failed(error: RaftError): void;
}

/** What a driver runs, and what it uses for that. */
export interface DriverParts<Result> {
  readonly id: NodeId;
  readonly core: Core;
  readonly tuning: Tuning;
  readonly clock: Scheduler;
  /** Returns a number in [0, 1). */
  readonly random: () => number;
  readonly log: Pick<LogIo, 'write' | 'takesBeside'>;
  /** null on a node without a snapshot store, which keeps its whole log. */
  readonly snapshots: Omit<SnapshotIo, 'restore' | 'idle'> | null;
  readonly replica: Pick<
    Replica<Result>,
    'apply' | 'restored' | 'sessions' | 'deadlines' | 'extensions'
  >;
  readonly peers: Pick<Peers, 'send' | 'isConnected'>;
  readonly events: Pick<EventRing, 'push'>;
  readonly node: DriverOwner;
}
