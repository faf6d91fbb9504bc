import type { MemberStatus } from '@quorate/client';
import { isSameNode, type Member, type NodeStatus } from '@quorate/contract';

export interface Quorum {
  /** How many more voters may fail; null if there is no quorum. */
  readonly failureTolerance: number | null;
  readonly text: string;
}

/** The status to trust about the cluster: the leader's, or else the one with the most up-to-date log. */
export function newestStatus(reports: readonly MemberStatus[]): NodeStatus | undefined {
  const rank = ({ role, leader }: NodeStatus) =>
    Number(role === 'leader') + Number(leader !== null);
  return reports
    .flatMap((report) => ('status' in report ? report.status : []))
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
  const impaired = [...newest.rolledBack, ...impairedAmong(statuses, newest).map(({ id }) => id)];
  const count = (members: readonly Member[]) => {
    const voters = idsOf(members, 'voter');
    const available = voters.filter(
      (id) => hasContact(newest, id) && !impaired.includes(id),
    ).length;
    return { all: voters.length, available, spare: available - Math.floor(voters.length / 2) - 1 };
  };
  // A joint configuration needs both majorities.
  const [incoming, outgoing] = [count(newest.members), count(newest.outgoing ?? newest.members)];
  const { all, available, spare } = outgoing.spare < incoming.spare ? outgoing : incoming;
  if (newest.leader === null || spare < 0) {
    const text = 'No quorum: the members that have responded cannot commit writes.';
    return { failureTolerance: null, text };
  }
  const voters = all === 1 ? 'The only voter is' : `${available} of ${all} voters are`;
  const text = `${voters} available: the cluster tolerates ${spare} more failure${spare === 1 ? '' : 's'}.`;
  return { failureTolerance: spare, text };
}

/** The running nodes that cannot take part in a quorum. Their `unreadiness` says why. */
export function impairedAmong(statuses: readonly NodeStatus[], newest: NodeStatus): NodeStatus[] {
  const lacksCommitted = (id: string) =>
    newest.peers.some((peer) => peer.id === id && peer.match < newest.commitIndex);
  return statuses.filter(
    ({ id, leader, storageFault, rolledBack, unreadiness }) =>
      leader === null ||
      storageFault !== null ||
      rolledBack.includes(id) ||
      // Under load, a healthy follower also lacks the latest entries, but stays ready.
      (Boolean(unreadiness) && lacksCommitted(id)),
  );
}

/** A connection stays open for a while after its peer hangs. Only a leader also knows the time of the last response. */
function hasContact(status: NodeStatus, id: string): boolean {
  if (id === status.id) return true;
  const { connections, peers, timing } = status;
  const { lastContactMs = 0 } = peers.find((peer) => peer.id === id) ?? {};
  const isConnected = connections.some((peer) => peer.id === id && peer.connected);
  return isConnected && lastContactMs !== null && lastContactMs <= timing.electionMs[1];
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
