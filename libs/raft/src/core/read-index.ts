import type { LogIndex } from './entry.js';
import type { Leadership } from './leader-state.js';
import type { Refusal } from './message.js';
import type { RaftState } from './raft-state.js';
import type { ReadTicket } from './read-index-queue.js';
import { broadcastHeartbeat, confirmedReads, sendHeartbeats } from './replication.js';

/**
 * ReadIndex (thesis §6.4): starts a round of heartbeats for waiting reads, and responds to the reads of confirmed rounds. Reads
 * wait until an entry of the current term is committed, because the commit index may be too low before that.
 */
export function answerReads(raft: RaftState): void {
  const { leadership } = raft;
  if (leadership === null || raft.commitIndex < leadership.termStart) return;
  // Later rounds may be confirmed too, and reads that arrived meanwhile need the next round.
  while (leadership.reads.count > 0) {
    if (leadership.reads.wantsRound(raft.now)) startRound(raft, leadership);
    if (!finishRound(raft, leadership)) return;
  }
}

/** Gives the waiting reads the commit index, and asks the followers to confirm the leadership. */
function startRound(raft: RaftState, { reads }: Leadership): void {
  reads.startRound(raft.commitIndex, raft.now);
  if (reads.fastFollowers === null) broadcastHeartbeat(raft);
  else sendHeartbeats(raft, reads.fastFollowers);
}

/** Responds to the reads of the oldest round. Returns false if no quorum has confirmed it yet. */
function finishRound(raft: RaftState, { reads, progress }: Leadership): boolean {
  const round = reads.finishRound(confirmedReads(raft));
  if (round === null) return false;
  const { index, position } = round;
  const followers = [...progress.values()].filter(({ readPosition }) => readPosition >= position);
  const ids = followers.map(({ id }) => id);
  reads.confirmedBy(ids, raft.now);
  for (const ticket of round.tickets) answerRead(raft, ticket, { refusal: null, index });
  return true;
}

/** Sends the read index or a rejection to the caller, through its follower if the read was forwarded. */
export function answerRead(
  raft: RaftState,
  { id, from }: ReadTicket,
  { refusal, index }: { refusal: Refusal | null; index: LogIndex },
): void {
  if (from !== null) {
    raft.send(from, { type: 'read-response', term: raft.term, id, refusal, index });
  } else if (refusal !== null) raft.refuse(id, refusal);
  else raft.answer({ type: 'readable', id, index });
}
