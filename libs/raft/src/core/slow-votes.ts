import type { VoteResponse } from './message.js';
import type { RaftState } from './raft-state.js';

/*
 * An election needs two disk writes in a row: the candidate's, and then a voter's. Together they can exceed every election
 * timeout. Timers grow only on evidence of that, because a backoff after each failed term would slow elections on lossy links.
 */

/** Whether this node has been writing its term and vote for longer than a heartbeat interval. */
export function hasSlowVoteWrite({ voteWrite, now, timing }: RaftState): boolean {
  return voteWrite !== null && now - voteWrite.since > timing.heartbeatMs;
}

/** Restarts the election timer once a slow vote is durable, and adds time for the next node's disk. */
export function finishVoteWrite(raft: RaftState): void {
  const { voteWrite } = raft;
  if (voteWrite === null || !raft.disk.isDurable(voteWrite.id)) return;
  if (hasSlowVoteWrite(raft) && raft.leader === null) {
    const writeMs = Math.min(raft.now - voteWrite.since, raft.timing.stallMs);
    // A node that has voted for no candidate must be able to campaign before one whose log is too short.
    raft.resetElectionDeadline(raft.voteTimeouts, raft.votedFor === null ? 0 : writeMs);
  }
  raft.voteWrite = null;
}

/** A granted vote that arrives after its election doubles the time for votes. */
export function allowForLateVote(raft: RaftState, { term, preVote, refusal }: VoteResponse): void {
  const isLate = term < raft.term || raft.role !== 'candidate';
  if (!isLate || preVote || refusal !== null || raft.leader !== null) return;
  // A vote may queue behind one other write, and a disk that needs more than `stallMs` for either has stalled.
  const { electionMs, stallMs } = raft.timing;
  if (raft.voteTimeouts * electionMs[0] >= 2 * stallMs) return;
  raft.voteTimeouts *= 2;
  if (raft.role === 'candidate') raft.resetElectionDeadline(raft.voteTimeouts);
}
