import type { LogIndex } from './entry.js';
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
  if (leadership === null || leadership.reads.count === 0) return;
  if (raft.commitIndex < leadership.termStart) return;
  const { reads, progress } = leadership;
  if (reads.wantsRound(raft.now)) {
    reads.startRound(raft.commitIndex, raft.now);
    if (reads.fastFollowers === null) broadcastHeartbeat(raft);
    else sendHeartbeats(raft, reads.fastFollowers);
  }
  const round = reads.finishRound(confirmedReads(raft));
  if (round === null) return;
  const { index, position } = round;
  const followers = [...progress.values()].filter(({ readPosition }) => readPosition >= position);
  reads.confirmedBy(
    followers.map(({ id }) => id),
    raft.now,
  );
  for (const ticket of round.tickets) answerRead(raft, ticket, { refusal: null, index });
  answerReads(raft);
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
