import type { Member, NodeAddress } from '@quorate/contract';
import type { Place } from '../data/place.js';
import type { Status } from './node-client.js';
import type { NodeProcess } from './node-process.js';

type LocalNode = Pick<NodeProcess, 'place' | 'state' | 'clusterId'>;

/**
 * The status with the newest configuration. Clusters that a recovery has replaced are ignored,
 * because their indexes can be higher than the new cluster's.
 */
export function newestOf(
  statuses: readonly Status[],
  replaced: readonly string[],
): Status | undefined {
  return statuses
    .filter(({ clusterId }) => clusterId !== null && !replaced.includes(clusterId))
    .sort(
      (a, b) =>
        b.configurationIndex - a.configurationIndex ||
        Number(b.configurationCommitted) - Number(a.configurationCommitted) ||
        Number(b.role === 'leader') - Number(a.role === 'leader'),
    )[0];
}

/**
 * A node is removed once a later committed configuration of its cluster lacks it. The node's own status is not enough,
 * because a node that is down never learns of its removal. That status does show that the node was a member,
 * which matters if `cluster.json` has no membership for the node.
 */
export function membershipOf(
  node: LocalNode,
  status: Status,
  reports: readonly Status[],
): Place['membership'] {
  const { id, membership } = node.place;
  const { clusterId, configurationIndex: index } = status;
  const isOwnCluster = membership?.clusterId === clusterId;
  if (clusterId === null || (isOwnCluster && index <= membership.index)) return membership;
  if (membersIn(status).some((member) => member.id === id)) {
    return { clusterId, index, removed: false };
  }
  const reportsRemoval = reports.some(
    (own) => own.id === id && own.clusterId === clusterId && own.removed,
  );
  // A node can join, leave and stop between two polls. Only a leader is sure to know all members.
  const hasLeft =
    status.role === 'leader' && node.state === 'exited' && node.clusterId === clusterId;
  return (isOwnCluster || reportsRemoval || hasLeft) && status.configurationCommitted
    ? { clusterId, index, removed: true }
    : membership;
}

/**
 * Whether the supervisor has nothing left to do for a node. It does not matter who has made the
 * change, so a user's join or removal replaces the supervisor's plan.
 */
export function endsPlan(place: Place, { members, configurationCommitted }: Status): boolean {
  if (place.membership?.removed) return true;
  const member = members.find(({ id }) => id === place.id);
  if (!member || !configurationCommitted) return false;
  return place.toJoin ? !isIdTaken(place, members) : member.role === 'learner';
}

/**
 * Why a node must not be deleted; null if it is known to be no member.
 * @param reported the last configuration that a running node has reported
 */
export function whyNotDeletable(
  { place, clusterId }: LocalNode,
  reported: Status | null,
): string | null {
  const { id, membership } = place;
  if (membership?.removed) return null;
  const isOfAnother =
    reported !== null &&
    (reported.clusterId !== membership?.clusterId || isIdTaken(place, membersIn(reported)));
  if (membership && !isOfAnother) {
    return `${id} is a member of the cluster. Remove it first, which needs a leader.`;
  }
  if (clusterId === null) return null;
  return `${id} has data, and may be a member of a cluster. To give up that data, wipe ${id} first.`;
}

/** Includes both halves of a joint configuration, the newer one last. */
export function membersIn({ members, outgoing }: Status): Member[] {
  return [...(outgoing ?? []), ...members];
}

/** Whether a member on another peer port has this place's id. On the same port, the member is a deleted local node. */
export function isIdTaken({ id, raftPort }: Place, members: readonly Member[]): boolean {
  return members.some((member) => member.id === id && !member.address.endsWith(`:${raftPort}`));
}

/** The members that publish an HTTP address. */
export function addressesIn(members: readonly Member[]): NodeAddress[] {
  const urls = new Map(members.map(({ id, url }) => [id, url ?? '']));
  return [...urls]
    .filter(([, url]) => /^https?:/.test(url) && URL.canParse(url))
    .map(([id, url]) => ({ id, url: new URL(url).origin }));
}
