import type { LogIndex } from './entry.js';
import type { Heartbeat } from './message.js';
import type { RaftState } from './raft-state.js';
import { knownCommitted, lastQuorumConfirmation } from './replication.js';

/** Uses the commit report of a heartbeat, if the echoed clock value is from the current run of this node. */
export function noteHeartbeat(raft: RaftState, { echo, known, quorumAgeMs }: Heartbeat): void {
  if (known === 0 || echo < raft.clock.start || echo > raft.clock.time) return;
  raft.freshness.note(known, echo - quorumAgeMs);
}

/** See `RaftCore.staleness`. */
export function staleness(raft: RaftState, appliedIndex: LogIndex): number {
  const known = knownCommitted(raft);
  if (known > 0) raft.freshness.note(known, lastQuorumConfirmation(raft));
  return raft.clock.time - raft.freshness.asOf(appliedIndex);
}
