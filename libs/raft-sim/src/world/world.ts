import type { Elections, Limits, NodeId, RaftNode, Timing } from '@quorate/raft';
import type { RaftCore, SimulatedNodeOptions } from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import type { Oracles } from '../oracles/oracles.js';
import type { SystemUnderTest } from '../system-under-test.js';
import type { Random, Span } from '../time/random.js';
import type { Timeline } from '../time/timeline.js';
import type { Ledger, Observation } from './ledger.js';
import type { Lifetime } from './lifetime.js';
import type { LinkConditions } from './link-conditions.js';
import type { Network, NetworkTransport } from './network.js';

/** How the nodes of one run are set up. */
export interface NodeSettings {
  readonly timing: Timing;
  /** The nodes use these settings in turn. */
  readonly elections: readonly [Elections, ...Elections[]];
  readonly limits: Limits;
  readonly leaseReads: boolean;
  /** Whether a leader removes nodes that have been silent for a short time. */
  readonly hasAutopilot: boolean;
  readonly diskMs: Span;
  /** Small, so that a log has many segments. */
  readonly segmentBytes: number;
  /** Batches of at least this size are written at the same time as others. */
  readonly largeBytes: number;
  readonly checksIncarnation: boolean;
  /**
   * Whether the nodes form their cluster from a list of initial members. Otherwise the administrator
   * bootstraps it.
   */
  readonly hasInitialMembers: boolean;
  /** Whether the ledgers lack `hasStableSnapshots`, and do not copy their state. A workload decides this itself. */
  readonly hasLiveSnapshots?: boolean;
  /** Call timeouts. By default, each kind of client has its own. */
  readonly callTimeoutMs?: Span;
}

/** Shared by all nodes of one run. */
export interface World extends NodeSettings {
  readonly timeline: Timeline;
  readonly random: Random;
  readonly journal: Journal;
  readonly links: LinkConditions;
  readonly network: Network;
  readonly oracles: Oracles;
  readonly product: SystemUnderTest;
  readonly workload?: { newLedger(release: number): Ledger } | undefined;
  /** Instead of a workload, for typed state. */
  readonly programs?: Programs | undefined;
  readonly spectator: { processStarted(process: Process): void } | null;
}

export interface Programs {
  /** Opens the node of a process, with the release that its machine has now. */
  open(
    machine: { readonly id: string; readonly release: number; readonly isCopy: boolean },
    lifetime: Lifetime,
    random: Random,
    options: NodeOptions,
  ): Promise<RaftNode<unknown>>;
}

/** The options of a node that do not depend on what it replicates. */
export type NodeOptions = Omit<SimulatedNodeOptions<unknown>, 'stateMachine' | 'results'>;

/** One process of a machine, after it has opened its node. */
export interface Process {
  readonly id: NodeId;
  readonly lifetime: Lifetime;
  /** Call it only while the process is awake: see `Lifetime.enter`. */
  readonly raft: RaftNode<Observation>;
  /** The core of that node, to read from. */
  readonly core: RaftCore;
  /** Stays empty if the node replicates typed state. */
  readonly ledger: Ledger;
  readonly transport: NetworkTransport;
}
