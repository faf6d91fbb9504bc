import type { MemberStatus } from '@quorate/client';
import {
  electorateOf,
  failureToleranceOf,
  hasContact,
  isSameNode,
  majorityOf,
  spareVoters,
  type Member,
  type NodeStatus,
} from '@quorate/contract';

export interface Quorum {
  /** How many more voters may fail; null if there is no quorum. */
  readonly failureTolerance: number | null;
  readonly text: string;
}

type Report = MemberStatus | { readonly status: NodeStatus };

export function statusesIn(reports: readonly Report[]): NodeStatus[] {
  return reports.flatMap((report) => ('status' in report ? report.status : []));
}

/** The status to trust about the cluster: the leader's, or else the one with the most up-to-date log. */
export function newestStatus(reports: readonly Report[]): NodeStatus | undefined {
  const rank = ({ role, leader }: NodeStatus) =>
    Number(role === 'leader') + Number(leader !== null);
  return statusesIn(reports)
    .filter(({ members }) => members.length > 0)
    .toSorted(
      (a, b) => b.lastTerm - a.lastTerm || rank(b) - rank(a) || b.lastIndex - a.lastIndex,
    )[0];
}

/**
 * Counts the voters that `newest` is in contact with, because a voter may work although this command cannot reach it.
 * @param statuses what members report about themselves
 */
export function quorumOf(newest: NodeStatus, statuses: readonly NodeStatus[]): Quorum {
  const { tolerance: spare, available } = failureToleranceOf(newest, statuses);
  if (newest.leader === null || spare < 0) {
    const text = 'No quorum: the members that have responded cannot commit writes.';
    return { failureTolerance: null, text };
  }
  // In a joint configuration, the weaker set of voters decides.
  const [weakest = []] = electorateOf(newest).toSorted(
    (a, b) => spareVoters([a], available) - spareVoters([b], available),
  );
  const { working } = majorityOf(weakest, available);
  const voters =
    weakest.length === 1
      ? 'The only voter is'
      : `${working.length} of ${weakest.length} voters are`;
  const text = `${voters} available: the cluster tolerates ${spare} more failure${spare === 1 ? '' : 's'}.`;
  return { failureTolerance: spare, text };
}

/** Why a node has lost voters, such as an expired certificate. A node that only hangs causes no error. */
export function connectionErrors(status: NodeStatus): string[] {
  return lostVoters(status).flatMap(({ id }) => {
    const error = status.connections.find((peer) => peer.id === id)?.error;
    return error ? `Connection from ${status.id} to ${id}: ${error}.` : [];
  });
}

export function lostVoters(status: NodeStatus): Member[] {
  return status.members.filter(({ id, role }) => role === 'voter' && !hasContact(status, id));
}

export function idsOf(members: readonly Member[], role: Member['role']): string[] {
  return members.filter((member) => member.role === role).map(({ id }) => id);
}

/** A node that was removed while it was down still lists itself as a member, so only `newest` can tell. */
export function removalNotice(own: NodeStatus, newest: NodeStatus): string[] {
  const member = [...newest.members, ...(newest.outgoing ?? [])].find(({ id }) => id === own.id);
  if ((member && isSameNode(member, own)) || own.clusterId !== newest.clusterId) return [];
  if (member) {
    return [
      `The ${own.id} in --url is no longer a member: it has been replaced by the node at ${member.address}. Use the URL of a member.`,
    ];
  }
  return [
    `${own.id} has been removed from the cluster. Stop it, or add it again with \`quorate members add\` and the --url of a member.`,
  ];
}
