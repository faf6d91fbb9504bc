import { randomUUID } from 'node:crypto';
import type { NodeStatus } from '@quorate/contract';
import type { KvResult, KvStateMachine } from '@quorate/kv';
import type { LocalIdentity, RaftNode } from '@quorate/raft';
import {
  BatchService,
  KvService,
  LeadershipService,
  LeaseService,
  LockService,
  MembershipService,
  NodeBudget,
  nodeStatus,
  TraceService,
} from '@quorate/services';
import type { Config } from '../config/config.js';
import { inTurn } from './in-turn.js';
import { Watches } from './watches.js';

/** All that a node does for its clients, without a framework. Its server and the client in its process share them. */
export interface Services {
  readonly node: RaftNode<KvResult>;
  readonly store: KvStateMachine;
  /** Id of this run of the node. Sequence numbers of events and of the trace restart with each run. */
  readonly run: string;
  readonly budget: NodeBudget;
  readonly trace: TraceService;
  readonly kv: KvService;
  readonly batch: BatchService;
  readonly leases: LeaseService;
  readonly locks: LockService;
  readonly watches: Watches;
  readonly membership: MembershipService;
  readonly leadership: LeadershipService;
  readonly status: () => NodeStatus;
  /** Aborts with `stop`. */
  readonly stopped: AbortSignal;
  /** Ends all watches, all waits for locks, and the clients in this process. It also happens when the node closes. */
  readonly stop: () => void;
}

/** What only the program around the node knows. */
export interface ServicesHost {
  /** Further fields of the status. */
  readonly status?: () => Partial<NodeStatus>;
  /** See `MembershipService`. */
  readonly findPeer?: (address: string) => Promise<LocalIdentity>;
}

/** Call this as soon as the node is open: a watch cannot resume from before. */
export function createServices(
  node: RaftNode<KvResult>,
  store: KvStateMachine,
  config: Pick<Config, 'timing' | 'memory'>,
  host: ServicesHost = {},
): Services {
  const run = randomUUID();
  const trace = new TraceService(node, run, store);
  const kv = new KvService(node, store, trace, config.timing, inTurn);
  const budget = new NodeBudget(config.memory.budgetBytes);
  const locks = new LockService(node, kv, store, budget.streams);
  const watches = new Watches(node, store, budget, config);
  const status = () => ({ ...statusOf(node, store), ...host.status?.() });
  const control = new AbortController();
  const stop = () => {
    control.abort();
    watches.stop();
    locks.close();
  };
  // This does not handle a rejection of `closed`, which must reach the application.
  void untilClosed(node, control.signal).then(stop);
  return {
    node,
    store,
    run,
    budget,
    trace,
    kv,
    batch: new BatchService(node, kv),
    leases: new LeaseService(kv, store, budget),
    locks,
    watches,
    membership: new MembershipService(node, host.findPeer),
    leadership: new LeadershipService(node, status),
    status,
    stopped: control.signal,
    stop,
  };
}

function statusOf({ status }: RaftNode<KvResult>, store: KvStateMachine): NodeStatus {
  return {
    ...nodeStatus(status, store.size, null),
    firstClusterId: status.firstClusterId ?? null,
    quota: store.quota,
  };
}

/** The events of a node end when it closes. */
async function untilClosed(node: RaftNode<KvResult>, signal: AbortSignal): Promise<void> {
  const events = node.events({ signal });
  while ((await events.next()).done !== true);
}
