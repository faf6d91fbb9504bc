import { becomeFollower, challenges } from './election.js';
import type { NodeId, Term } from './entry.js';
import { EntryBatch } from './entry-batch.js';
import { type AppendRequest, type Heartbeat, noSession } from './message.js';
import type { RaftState } from './raft-state.js';
import { catchUp } from './rollback.js';
import { noteHeartbeat } from './staleness.js';
import { findMalformed } from './well-formed.js';

/** AppendEntries, receiver (paper figure 2). */
export function handleAppendRequest(raft: RaftState, from: NodeId, request: AppendRequest): void {
  // 1. Reply false if term < currentTerm. The response's term makes an old leader step down.
  if (request.term < raft.term) {
    rejectAppend(raft, from, { ...request, session: noSession });
    return;
  }
  const malformed = findMalformed(request);
  if (malformed !== null) {
    raft.emit({ type: 'bad-message', peer: from, reason: malformed });
    return;
  }
  if (!followLeader(raft, from, request.term)) return;
  // While the disk stores nothing, new entries would fill the memory.
  if (raft.storageFault !== null && request.entries.length > 0) return;

  // 2. Reply false if the log has no entry at prevLogIndex whose term matches. Entries below the base are covered by
  // a snapshot, so they are committed and match the leader's log (paper §7).
  const { base } = raft.log;
  if (request.prevIndex >= base.index && raft.log.termAt(request.prevIndex) !== request.prevTerm) {
    rejectAppend(raft, from, request);
    return;
  }

  // 3. If an existing entry conflicts with a new one, delete it and all that follow it.
  const entries = EntryBatch.of(request.entries);
  const known = countKnown(raft, entries);
  const next = request.prevIndex + known + 1;
  if (known < entries.length && next <= raft.log.lastIndex) {
    if (next <= raft.commitIndex) {
      const reason = `would replace committed entry ${next}`;
      raft.emit({ type: 'bad-message', peer: from, reason });
      return;
    }
    raft.truncate(next);
  }

  // 4. Append any new entries not already in the log.
  if (known < entries.length) raft.append(entries.slice(known, entries.length));

  // 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry).
  const match = Math.max(base.index, request.prevIndex + entries.length);
  raft.commitTo(Math.min(request.commit, match));

  raft.sendWhenDurable(from, {
    type: 'append-response',
    term: raft.term,
    session: request.session,
    match,
    rejectedIndex: 0,
    conflictIndex: 0,
    conflictTerm: 0,
  });
}

/** How many of the first entries the log already contains, or contained before it was compacted. */
function countKnown({ log }: RaftState, entries: EntryBatch): number {
  let count = 0;
  for (; count < entries.length; count++) {
    const index = entries.indexAt(count);
    if (index >= log.base.index && log.termAt(index) !== entries.termAt(count)) break;
  }
  return count;
}

/** Reports where the logs may agree, so that the leader need not go back entry by entry (paper §5.3). */
function rejectAppend(raft: RaftState, from: NodeId, request: AppendRequest): void {
  const conflictIndex = raft.log.lastIndexOfTermAtMost(request.prevTerm, request.prevIndex);
  raft.send(from, {
    type: 'append-response',
    term: raft.term,
    session: request.session,
    match: null,
    rejectedIndex: request.prevIndex,
    conflictIndex,
    conflictTerm: raft.log.termAt(conflictIndex) ?? 0,
  });
}

/** Takes the leader's commit index, and confirms its leadership (thesis §6.4). A heartbeat of an older term confirms nothing. */
export function handleHeartbeat(raft: RaftState, from: NodeId, heartbeat: Heartbeat): void {
  const { term, commit, session, readPosition, sentAt } = heartbeat;
  const isCurrent = term >= raft.term;
  if (isCurrent) {
    raft.stalledTerm = heartbeat.isStalled ? term : null;
    if (!followLeader(raft, from, term)) return;
    // The leader may not know that this log was rolled back. Only an entry of its term proves that the logs match.
    if (raft.log.termAt(commit) === term) raft.commitTo(commit);
    noteHeartbeat(raft, heartbeat);
    catchUp(raft, heartbeat);
  }
  const confirms = isCurrent && raft.rollback === null;
  raft.send(from, {
    type: 'heartbeat-response',
    term: raft.term,
    session: isCurrent ? session : noSession,
    readPosition: confirms ? readPosition : 0,
    sentAt: confirms ? sentAt : 0,
    holdMs: confirms && !raft.isLeaderStalled ? raft.promiseNoElection() : 0,
    clock: Math.floor(raft.clock.time),
    cannotStore: raft.storageFault !== null || undefined,
  });
}

/** Follows `from` as the leader of `term`. Returns false if another node already leads this term. */
export function followLeader(raft: RaftState, from: NodeId, term: Term): boolean {
  if (term === raft.term && (raft.role === 'leader' || (raft.leader ?? from) !== from)) {
    const reason = `claims to lead term ${term}, which ${raft.leader ?? raft.id} leads`;
    raft.emit({ type: 'bad-message', peer: from, reason });
    return false;
  }
  if (!challenges(raft, term)) becomeFollower(raft, term);
  raft.setLeader(from);
  raft.heardLeader();
  return true;
}
