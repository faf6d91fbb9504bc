import type { RefusedCopy } from '../cluster/peer-addresses.js';
import type { PeerConnection } from '../cluster/peers.js';
import { findMember, type Configuration } from '../core/configuration.js';
import { maxLagMs } from '../core/freshness.js';
import type { CoreStatus } from '../core/status.js';
import { snapshotPause } from '../driver/calls/failures.js';
import type { LeaderHint } from '../errors.js';
import type { SessionsStatus } from '../replica/sessions/session-event.js';

/** The state of a node at one time. */
export interface RaftStatus extends Omit<CoreStatus, 'leader'> {
  readonly incarnation: string;
  /** null while the node belongs to no cluster. */
  readonly clusterId: string | null;
  /** The cluster in which the data began: this one, unless it was restored or recovered. null if that is not known. */
  readonly firstClusterId?: string | null;
  /**
   * Why a node with a list of initial members is in no cluster yet, and what to do about it. null when it is in one, or
   * has no list.
   */
  readonly awaited: string | null;
  /** The address at which peers reach this node, `host:port`. */
  readonly address: string;
  readonly leader: LeaderHint | null;
  readonly appliedIndex: number;
  readonly sessions: SessionsStatus;
  readonly connections: readonly PeerConnection[];
  /** Processes that run on copies of members' volumes and have recently tried to connect to this node. */
  readonly copies: readonly RefusedCopy[];
}

/** What readiness depends on, beside the status. */
interface ReadinessFacts {
  /** The latest committed configuration. */
  readonly committed: Configuration;
  /** The greatest possible age of the applied state, compared with the leader's commit index. */
  readonly stalenessMs: number;
  /** Whether committed entries wait until a snapshot has read the state. */
  readonly waitsForSnapshot: boolean;
  /** See `ServingObstacles.refusal`. */
  readonly refusal: string | null;
}

/** Names no path, because a readiness probe needs no access token. */
export function lostVolumeUnreadiness(id: string): string {
  return `The volume of ${id} was deleted or replaced, so ${id} accepts no writes. If it was only renamed or moved within its file system, move it back and restart ${id}. Otherwise the node's memory may hold the only copy of the data. Before you stop it, save the data with the command that it has logged (in the library: exportSnapshot).`;
}

/** Names no address, for the same reason. */
export function cutOffUnreadiness(id: string, leader: string): string {
  return `${id} cannot connect to the leader ${leader}, so it can forward neither reads nor writes.`;
}

/** Omits the error, because a state machine's error can quote stored data. */
export function failureUnreadiness(id: string): string {
  return `${id} has stopped because of an error, which its log shows.`;
}

/** See `RaftNode.unreadiness`. */
export function unreadinessOf(status: RaftStatus, facts: ReadinessFacts): string | null {
  const { id, configuration, awaited, storageFault, installing } = status;
  if (installing !== null) {
    return `${id} receives a snapshot: ${installing.receivedBytes} of ${installing.bytes} bytes.`;
  }
  if (configuration.members.length === 0) {
    return `${id} belongs to no cluster yet. ${awaited ?? ''}`.trimEnd();
  }
  if (status.removed) {
    return `${id} has been removed from the cluster. Stop it, or add it again at a member.`;
  }
  if (storageFault !== null) return `The disk of ${id} accepts no writes: ${storageFault}.`;
  if (status.rolledBack.includes(id)) {
    return `${id} has lost data that it had acknowledged, and does not vote until it has caught up. That needs a leader, which the other voters must elect. If they are not a majority, recover the cluster from the member with the most recent log.`;
  }
  if (status.leader === null && findMember(configuration, id) === undefined) {
    return `${id} knows no leader, and its log does not list it as a member. If it has left the cluster or was removed, add it again at a member.`;
  }
  if (status.leader === null) {
    return `${id} knows no leader${facts.refusal === null ? '.' : `: ${facts.refusal}`}`;
  }
  const member = findMember(facts.committed, id);
  if (facts.stalenessMs > maxLagMs(status.timing) || member?.incarnation !== status.incarnation) {
    if (facts.waitsForSnapshot) return snapshotPause(id);
    return `${id} has applied the log up to index ${status.appliedIndex}, and has not caught up with the leader yet.`;
  }
  return member.role === 'learner' && member.promote
    ? `${id} waits for its promotion to a voter.`
    : null;
}
