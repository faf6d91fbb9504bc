import { becomeFollower } from './election.js';
import { isRemovedLeader, leaveJoint, promoteCaughtUp } from './membership.js';
import { answerReads } from './read-index.js';
import { advanceCommit, broadcastHeartbeat, lastQuorumContact, replicate } from './replication.js';
import { checkReplication } from './replication-stall.js';
import type { RaftState } from './raft-state.js';
import { sendSnapshots } from './send-snapshot.js';
import { stopReplicatingToRemoved } from './progress-tracker.js';
import { continueTransfer, mostUpToDateVoter } from './transfer.js';

/**
 * Runs on the leader after every input. The handlers of inputs only update the state; all actions that follow from the
 * state are here.
 */
export function lead(raft: RaftState): void {
  advanceCommit(raft);
  checkReplication(raft);
  stopReplicatingToRemoved(raft);
  sendSnapshots(raft);
  leaveJoint(raft);
  if (isRemovedLeader(raft)) {
    stepDownRemoved(raft);
    return;
  }
  answerReads(raft);
  promoteCaughtUp(raft);
  continueTransfer(raft);
  replicate(raft);
}

/**
 * Sends heartbeats when they are due. Steps down if no quorum has responded for an election timeout (thesis §6.2). After a
 * pause of this process, responses may wait to be read, so the leader stays for at least one more heartbeat interval.
 */
export function leaderTick(raft: RaftState, wasPaused: boolean): void {
  const { leadership, timing } = raft;
  if (leadership === null) return;
  const graceContact = raft.now - timing.electionMs[1] + timing.heartbeatMs;
  if (wasPaused) {
    leadership.assumedContactAt = Math.max(leadership.assumedContactAt, graceContact);
  }
  const lastContact = Math.max(lastQuorumContact(raft), leadership.assumedContactAt);
  if (raft.now - lastContact >= timing.electionMs[1]) {
    becomeFollower(raft, raft.term, 'lost-quorum');
    return;
  }
  if (raft.now >= leadership.heartbeatDeadline) broadcastHeartbeat(raft);
}

/**
 * The configuration that removes this leader is committed. Sends the commit index to the others, asks the most up-to-date
 * voter to campaign, and steps down. No command follows that configuration (`isHandingOver`), so the voter has the whole log.
 */
function stepDownRemoved(raft: RaftState): void {
  replicate(raft);
  const successor = mostUpToDateVoter(raft);
  if (successor !== null) {
    const { lastIndex } = raft.log;
    raft.send(successor, { type: 'timeout-now', term: raft.term, lastIndex });
  }
  becomeFollower(raft, raft.term, 'removed');
}
