import type { Fault, Member as PublicMember, NodeStatus } from '@quorate/contract';
import type { Member, RaftStatus } from '@quorate/raft';
import { leaderOf, urlOf } from '../../requests/raft-http-error.js';

/** Converts the library's status to the one that REST and the dashboard use. */
export function nodeStatus(
  status: RaftStatus,
  keys: number,
  faults: readonly Fault[] | null,
): NodeStatus {
  const { configuration } = status;
  return {
    id: status.id,
    incarnation: status.incarnation,
    clusterId: status.clusterId,
    role: status.role,
    term: status.term,
    votedFor: status.votedFor,
    leader: leaderOf(status.leader),
    firstIndex: status.firstIndex,
    lastIndex: status.lastIndex,
    lastTerm: status.lastTerm,
    commitIndex: status.commitIndex,
    appliedIndex: status.appliedIndex,
    durableIndex: status.durableIndex,
    members: configuration.members.map(asMember),
    outgoing: configuration.outgoing?.map(asMember) ?? null,
    configurationIndex: configuration.index,
    configurationCommitted: status.configurationCommitted,
    leaderContactMs: status.leaderContactMs,
    electionInMs: status.electionInMs,
    peers: [...status.peers],
    connections: [...status.connections],
    copies: [...status.copies],
    rolledBack: [...status.rolledBack],
    lagging: [...status.lagging],
    transferTo: status.transferTo,
    timing: { electionMs: [...status.timing.electionMs], heartbeatMs: status.timing.heartbeatMs },
    snapshotIndex: status.snapshotIndex,
    installing: status.installing,
    sessions: status.sessions.count,
    faults: faults === null ? null : [...faults],
    removed: status.removed,
    storageFault: status.storageFault,
    awaited: status.awaited,
    keys,
  };
}

function asMember({ id, address, role, attributes, incarnation }: Member): PublicMember {
  return { id, address, role, url: urlOf(attributes), incarnation };
}
