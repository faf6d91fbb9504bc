import { type Configuration, findMember } from '../core/configuration.js';
import { maxLagMs } from '../core/freshness.js';
import type { RaftStatus } from './status.js';

/** What readiness depends on, beside the status. */
export interface ReadinessFacts {
  /** The latest committed configuration. */
  readonly committed: Configuration;
  /** The greatest possible age of the applied state, compared with the leader's commit index. */
  readonly stalenessMs: number;
  /** See `DriverOwner.refusal`. */
  readonly refusal: string | null;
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
  if (status.removed) return `${id} has been removed from the cluster.`;
  if (storageFault !== null) return `The disk of ${id} accepts no writes: ${storageFault}.`;
  if (status.rolledBack.includes(id)) {
    return `${id} has less than it acknowledged, and does not vote until it has caught up. That needs a leader, which the other voters must elect. If they are no majority, recover the cluster from the member with the most recent log.`;
  }
  if (status.leader === null) {
    return `${id} knows no leader${facts.refusal === null ? '.' : `: ${facts.refusal}`}`;
  }
  const member = findMember(facts.committed, id);
  if (facts.stalenessMs > maxLagMs(status.timing) || member?.incarnation !== status.incarnation) {
    return `${id} has applied the log up to index ${status.appliedIndex}, and has not caught up with the leader yet.`;
  }
  return member.role === 'learner' && member.promote
    ? `${id} waits for its promotion to a voter.`
    : null;
}
