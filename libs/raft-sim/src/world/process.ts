import type { NodeId, RaftNode } from '@quorate/raft';
import type { RaftCore } from '@quorate/raft/internals';
import type { Ledger, Observation } from './ledger.js';
import type { Lifetime } from './lifetime.js';
import type { NetworkTransport } from './network-transport.js';

/** One process of a machine, after it has opened its node. */
export interface Process {
  readonly id: NodeId;
  readonly lifetime: Lifetime;
  /** Call it only while the process is awake: see `Lifetime.enter`. */
  readonly raft: RaftNode<Observation>;
  /** The core of that node, to read from. */
  readonly core: RaftCore;
  readonly ledger: Ledger;
  readonly transport: NetworkTransport;
}
