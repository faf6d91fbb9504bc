import type { Acknowledged } from './acknowledgements.js';
import { becomeFollower } from './election.js';
import type { NodeId } from './entry.js';
import type { Heartbeat } from './message.js';
import type { RaftState } from './raft-state.js';

/*
 * A member that starts on an older copy of its volume has forgotten votes and entries. With its vote, a candidate without
 * a committed entry could win. So it does not campaign, vote or confirm reads until it has caught up. Its
 * acknowledgements need no rule: one that helps to commit an entry includes all entries that were committed before.
 */

/** Compares this node's term and log with what a peer has seen of them. */
export function checkAcknowledged(raft: RaftState, peer: NodeId, seen: Acknowledged): void {
  const { lastIndex, lastTerm } = raft.log;
  if (raft.term >= seen.term && lastIndex >= seen.index && lastTerm >= seen.entryTerm) return;
  const term = Math.max(seen.term, raft.rollback?.term ?? 0);
  const index = Math.max(seen.index, raft.rollback?.index ?? 0);
  if (raft.rollback === null) raft.emit({ type: 'rolled-back', peer, term, index, lastIndex });
  raft.rollback = { term, index };
  becomeFollower(raft, term, 'storage-fault');
}

/** A peer reports that it was rolled back. */
export function peerRolledBack(raft: RaftState, peer: NodeId): void {
  raft.emit({ type: 'peer-rolled-back', peer });
  const progress = raft.leadership?.progress.get(peer);
  if (progress !== undefined) progress.isRolledBack = true;
}

/**
 * Ends the rollback when this node has stored everything that a leader had committed after the rollback was detected. That
 * includes an entry of the leader's term, so this node cannot give a forgotten vote of that term to another candidate.
 */
export function catchUp(raft: RaftState, { known }: Heartbeat): void {
  if (raft.rollback === null || known === 0) return;
  // The first report is the target, because under load a follower never reaches the latest one.
  if (raft.catchUpTarget?.term !== raft.term) {
    raft.catchUpTarget = { term: raft.term, index: known };
  }
  const index = Math.max(raft.catchUpTarget.index, raft.rollback.index);
  if (Math.min(raft.commitIndex, raft.disk.durableIndex) < index) return;
  raft.rollback = null;
  raft.catchUpTarget = null;
  raft.emit({ type: 'rollback-repaired', index });
}
