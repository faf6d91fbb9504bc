import type { Member, NodeAddress } from '@quorate/contract';
import type { Place } from '../data/place.js';
import type { Status } from './node-client.js';

/**
 * A node is removed once a later committed configuration of its cluster lacks it. The node's own status is not enough,
 * because a node that is down never learns of its removal. That status does show that the node was a member,
 * which matters if `cluster.json` has no membership for the node.
 */
export function membershipOf(
  { id, membership }: Place,
  status: Status,
  reports: readonly Status[],
): Place['membership'] {
  const { clusterId, configurationIndex: index } = status;
  const isOwnCluster = membership?.clusterId === clusterId;
  if (clusterId === null || (isOwnCluster && index <= membership.index)) return membership;
  if (membersIn(status).some((member) => member.id === id)) {
    return { clusterId, index, removed: false };
  }
  const reportsRemoval = reports.some(
    (own) => own.id === id && own.clusterId === clusterId && own.removed,
  );
  return (isOwnCluster || reportsRemoval) && status.configurationCommitted
    ? { clusterId, index, removed: true }
    : membership;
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
