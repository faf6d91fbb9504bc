import type { NodeStatus } from '@quorate/contract';
import type { LocalIdentity, RaftNode } from '@quorate/raft';
import type { FaultsService } from './admin/faults-service.js';
import { LeadershipService } from './admin/leadership-service.js';
import { MembershipService } from './admin/membership-service.js';
import { UnreachableMembers } from './observe/status/unreachable-members.js';
import type { TraceService } from './observe/trace/trace-service.js';

/** What the program around a node provides, whatever the node's state machine. */
export interface ClusterHost {
  readonly trace: TraceService;
  readonly faults: FaultsService;
  readonly status: () => NodeStatus;
  /** See `MembershipService`. */
  readonly findPeer?: ((address: string) => Promise<LocalIdentity>) | undefined;
  /** Writes a warning to the node's log. */
  readonly warn?: ((text: string) => void) | undefined;
}

export type ClusterServices = ReturnType<typeof createClusterServices<unknown>>;

/** The services that need no store: status, membership, leadership, faults and the trace. */
export function createClusterServices<Result>(node: RaftNode<Result>, host: ClusterHost) {
  const unreachable = new UnreachableMembers(() => node.status.connections);
  const status = (): NodeStatus => ({
    ...host.status(),
    unreachable: unreachable.list(),
    features: [...node.features.status.enabled],
  });
  return {
    node,
    trace: host.trace,
    faults: host.faults,
    status,
    unreachable,
    membership: new MembershipService(node, host.findPeer, host.warn),
    leadership: new LeadershipService(node, status),
  };
}
