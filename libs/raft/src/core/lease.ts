import type { RaftState } from './raft-state.js';
import { leaseOfQuorum } from './replication.js';

/**
 * Whether no other leader can be elected yet, so that this leader may serve reads without a round of heartbeats (thesis
 * §6.4.1). Voters ignore their promises for the target of a leadership transfer, which may campaign at any time until the
 * term ends. So there is no lease after TimeoutNow was sent (openraft#1747).
 */
export function holdsLease(raft: RaftState): boolean {
  const { leadership } = raft;
  if (!raft.leaseReads || leadership === null || leadership.sentTimeoutNow) return false;
  if (raft.commitIndex < leadership.termStart) return false;
  return raft.clock.time < leaseOfQuorum(raft);
}
