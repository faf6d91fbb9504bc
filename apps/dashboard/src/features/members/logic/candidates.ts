import type { NodeStatus, Probed } from '@quorate/contract';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';

/** The node that receives membership changes: the leader, else any live member. */
export function memberToAsk(view: ClusterView): string | null {
  const members = view.nodes.filter(
    (node) =>
      node.liveness === 'live' && (node.membership === 'voter' || node.membership === 'learner'),
  );
  return (members.find((node) => node.leads) ?? members[0])?.id ?? null;
}

/** The status of `memberToAsk`. The leader may not report to this page. */
export function memberStatus(view: ClusterView): NodeStatus | null {
  const asked = memberToAsk(view);
  return view.nodes.find(({ id }) => id === asked)?.status ?? null;
}

/**
 * Nodes of this supervisor that are up and can join, at the host where members reach each
 * other. A member that lost its volume is one of them.
 */
export function candidatesOf(view: ClusterView): { id: string; address: string }[] {
  return view.nodes.flatMap(({ id, liveness, membership, process }) => {
    const outside = membership === 'blank' || membership === 'removed';
    if (!process || liveness !== 'live' || !outside) return [];
    return [{ id, address: peerAddress(process.raftPort, view) }];
  });
}

/** The peer address of a node of this supervisor. All its processes run on one machine. */
export function peerAddress(raftPort: number, { configuration, nodes }: ClusterView): string {
  const neighbour = configuration.members.find((member) =>
    nodes.some(({ id, process }) => id === member.id && process !== null),
  );
  const host = neighbour?.address.replace(/:\d+$/, '') ?? '127.0.0.1';
  return `${host}:${raftPort}`;
}

/** Index of the present configuration. A change is refused if another one was made since. */
export function configurationIndex(view: ClusterView): number | undefined {
  return memberStatus(view)?.configurationIndex;
}

/**
 * Why the node that answers at an address must not be added; null if it may. The cluster would take a new
 * node with a member's id for that member after a loss of its data, and the real member would lose its vote.
 */
export function whyNotJoin(
  { id, clusterId }: Probed,
  address: string,
  { configuration }: ClusterView,
): string | null {
  if (clusterId !== null && clusterId !== configuration.clusterId) {
    return `${id} belongs to another cluster. Remove it there, stop it, delete its data, and start it without RAFT_BOOTSTRAP and RAFT_INITIAL_MEMBERS.`;
  }
  const member = configuration.members.find((one) => one.id === id);
  if (!member) return null;
  if (clusterId !== null) return `${id} is already a member.`;
  return member.address !== address
    ? `The new node has the id of the member ${id} at ${member.address}. Start it with an unused RAFT_NODE_ID, or remove ${id} first.`
    : null;
}
