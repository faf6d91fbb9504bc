import type { NodeId, RaftNode } from '@quorate/raft';
import type { RaftCore, SimulatedNodeOptions } from '@quorate/raft/internals';
import type { Ledger, Observation } from './ledger.js';
import type { Lifetime } from './lifetime.js';
import type { NetworkTransport } from './network.js';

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
