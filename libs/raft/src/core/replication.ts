import { findMember } from './configuration.js';
import type { LogIndex, NodeId } from './entry.js';
import { EntryBatch } from './entry-batch.js';
import { assertInvariant } from './invariant.js';
import type {
  AppendRequest,
  AppendResponse,
  HeartbeatResponse,
  SnapshotResponse,
} from './message.js';
import type { Progress } from './progress.js';
import { reachedByQuorum } from './quorum.js';
import type { RaftState } from './raft-state.js';
import { readBack } from './log-read-back.js';

/** Even a healthy disk can have this many bytes in flight, so a smaller lag never delays commits. */
const normalDiskLagBytes = 4 * 1024 * 1024;

/** Sends each follower the entries that it lacks, as far as the limits allow (paper §5.3). */
export function replicate(raft: RaftState): void {
  if (raft.leadership === null) return;
  for (const progress of raft.leadership.progress.values()) {
    if (awaitsReadmission(raft, progress.id) || awaitsNewSnapshot(raft, progress)) continue;
    while (progress.needsRequest(raft.log.lastIndex, raft.commitIndex, raft.limits)) {
      const entries = nextEntries(raft, progress);
      if (entries === null) break;
      sendAppend(raft, progress, entries);
    }
  }
}

/**
 * Whether the peer has returned with a new volume, and the membership change that readmits it may still be undone. The peer gets
 * no entries until that change is committed, because only a node with an empty log asks the next leader for readmission.
 */
function awaitsReadmission(raft: RaftState, peer: NodeId): boolean {
  if (raft.configurationCommitted) return false;
  const before = findMember(raft.log.previousConfiguration, peer);
  const member = findMember(raft.configuration, peer);
  if (before === undefined || member?.role !== 'learner') return false;
  return member.incarnation !== before.incarnation;
}

/** Whether the peer lacks entries that are neither in the log nor in the latest snapshot. */
function awaitsNewSnapshot({ log, snapshot }: RaftState, { next }: Progress): boolean {
  return next <= log.evicted.base.index && !log.follows(snapshot);
}

/** The entries of the next request. null while they are being read from the disk. */
function nextEntries(raft: RaftState, progress: Progress): EntryBatch | null {
  const { log, limits } = raft;
  if (!progress.hasRoom(limits)) return EntryBatch.none;
  if (progress.next <= log.base.index) {
    const entries = readBack(raft, progress);
    return entries.length === 0 ? null : entries;
  }
  progress.readAhead.release();
  return log.batch(progress.next, limits.maxAppendBytes, limits.maxAppendEntries);
}

function sendAppend(raft: RaftState, progress: Progress, entries: EntryBatch): void {
  const prevIndex = progress.next - 1;
  raft.assert(prevIndex <= raft.log.lastIndex, 'next <= lastIndex + 1');
  // Another request would leave a gap in the follower's log (openraft#1795).
  const startsAtNext = entries.length === 0 || entries.indexAt(0) === progress.next;
  assertInvariant(startsAtNext, 'the entries of a request start at next');
  const request: AppendRequest = {
    type: 'append-request',
    term: raft.term,
    session: progress.session,
    prevIndex,
    prevTerm: raft.log.storedTermAt(prevIndex) ?? 0,
    entries,
    commit: raft.commitIndex,
  };
  if (entries.length === 0 && progress.canWait) raft.sendAlong(progress.id, request);
  else raft.send(progress.id, request);
  progress.sent(prevIndex + entries.length, entries.size, raft.commitIndex);
}

/**
 * The progress to which a response belongs; undefined for a response to an earlier session, term or run of this node.
 * Such a response says nothing about the current log of the peer.
 */
export function currentStream(
  raft: RaftState,
  from: NodeId,
  { term, session }: AppendResponse | HeartbeatResponse | SnapshotResponse,
): Progress | undefined {
  const progress = raft.leadership?.progress.get(from);
  return progress?.session === session && term === raft.term ? progress : undefined;
}

/** The leader's handling of an AppendEntries response (paper §5.3). */
export function handleAppendResponse(
  raft: RaftState,
  from: NodeId,
  response: AppendResponse,
): void {
  const progress = currentStream(raft, from, response);
  if (progress === undefined) return;
  progress.lastContact = raft.now;
  const before = progress.state;

  if (response.match === null) {
    if (progress.isStaleRejection(response.rejectedIndex)) return;
    const { conflictIndex, conflictTerm } = response;
    progress.rejected(raft.log.lastIndexOfTermAtMost(conflictTerm, conflictIndex));
    raft.emit({ type: 'append-rejected', peer: from, next: progress.next });
  } else if (response.match > raft.log.lastIndex) {
    const reason = `acknowledges entry ${response.match}, which was never sent`;
    raft.emit({ type: 'bad-message', peer: from, reason });
    return;
  } else {
    progress.matched(response.match);
  }
  if (progress.state !== before) reportProgress(raft, progress);
}

export function reportProgress(raft: RaftState, { id: peer, state, next }: Progress): void {
  raft.emit({ type: 'progress-changed', peer, state, next });
}

/** Sends a heartbeat to all peers, which starts the next interval. */
export function broadcastHeartbeat(raft: RaftState): void {
  const { leadership } = raft;
  if (leadership === null) return;
  leadership.heartbeatDeadline = raft.now + raft.timing.heartbeatMs;
  sendHeartbeats(raft, leadership.progress.keys());
}

/** A heartbeat has the commit index, and everything that reads and leases need. */
export function sendHeartbeats(raft: RaftState, peers: Iterable<NodeId>): void {
  const { leadership } = raft;
  if (leadership === null) return;
  const { time } = raft.clock;
  const confirmedAt = lastQuorumConfirmation(raft);
  const known = confirmedAt === -Infinity ? 0 : knownCommitted(raft);
  for (const peer of peers) {
    const progress = leadership.progress.get(peer);
    if (progress === undefined) continue;
    progress.heartbeatSent(raft.commitIndex, raft.now);
    raft.send(progress.id, {
      type: 'heartbeat',
      term: raft.term,
      session: progress.session,
      // After `match` the peer's log may still differ from this one, so it must not commit those entries.
      commit: Math.min(progress.match, raft.commitIndex, raft.disk.durableIndex),
      readPosition: leadership.reads.position,
      sentAt: Math.floor(time),
      echo: progress.clock,
      known,
      quorumAgeMs: known === 0 ? 0 : Math.ceil(time - confirmedAt),
      isStalled: leadership.isStalled || undefined,
    });
  }
}

export function handleHeartbeatResponse(
  raft: RaftState,
  from: NodeId,
  response: HeartbeatResponse,
): void {
  const progress = currentStream(raft, from, response);
  if (progress === undefined) return;
  if (response.readPosition > (raft.leadership?.reads.position ?? 0)) {
    const reason = `confirms read position ${response.readPosition}, which was never sent`;
    raft.emit({ type: 'bad-message', peer: from, reason });
    return;
  }
  if (response.sentAt > raft.clock.time) {
    raft.emit({
      type: 'bad-message',
      peer: from,
      reason: 'responds to a heartbeat that was never sent',
    });
    return;
  }
  progress.lastContact = raft.now;
  progress.confirmed(response);
  progress.heartbeatAnswered(raft.now, raft.timing.heartbeatMs);
  progress.outgoing?.heartbeatAnswered(raft.now);
  // Only after a response, so that a follower that is down causes no snapshots.
  if (awaitsNewSnapshot(raft, progress)) raft.effects.snapshots.push({ type: 'take' });
}

/**
 * Commits the entries that are durable on a quorum, if the last of them is of the current term. Entries of earlier terms
 * are only committed together with such an entry (paper §5.3, §5.4.2, figure 8). The leader counts itself only for the
 * entries on its own disk.
 */
export function advanceCommit(raft: RaftState): void {
  const reached = reachedByVoters(raft, raft.disk.durableIndex, ({ match }) => match);
  if (reached > raft.commitIndex && raft.log.termAt(reached) === raft.term && !isDiskBehind(raft)) {
    raft.commitTo(reached);
  }
  for (const { id, match } of raft.leadership?.progress.values() ?? []) {
    raft.acknowledgements.committed(id, Math.min(match, raft.commitIndex));
  }
}

/**
 * Entries stay in memory until they are on the leader's disk. If faster followers went on committing without it, these
 * would grow without limit. Delaying the commit slows the clients down instead.
 */
function isDiskBehind({ log, disk, commitIndex, limits }: RaftState): boolean {
  if (commitIndex <= disk.durableIndex) return false;
  const { size } = log.between(disk.durableIndex + 1, commitIndex);
  return size > Math.max(limits.maxUncommittedBytes, normalDiskLagBytes);
}

/** The latest time since which this leader has heard from a quorum (CheckQuorum, thesis §6.2). */
export function lastQuorumContact(raft: RaftState): number {
  return reachedByVoters(raft, raft.now, ({ lastContact }) => lastContact);
}

/** The highest read position that a quorum has confirmed. */
export function confirmedReads(raft: RaftState): number {
  return reachedByVoters(raft, Infinity, ({ readPosition }) => readPosition);
}

/**
 * The commit index of this leader if it includes all entries that any node has committed. Returns 0 before an entry of the
 * current term is committed, because earlier leaders may have committed more (thesis §6.4).
 */
export function knownCommitted({ leadership, commitIndex }: RaftState): LogIndex {
  return leadership === null || commitIndex < leadership.termStart ? 0 : commitIndex;
}

/** Time of the latest heartbeats with which a quorum has confirmed this leader, on its lease clock. */
export function lastQuorumConfirmation(raft: RaftState): number {
  return reachedByVoters(raft, raft.clock.time, ({ confirmedAt }) => confirmedAt);
}

/** Until this time of its lease clock, a quorum has promised to elect no other leader. */
export function leaseOfQuorum(raft: RaftState): number {
  return reachedByVoters(raft, Infinity, ({ leaseUntil }) => leaseUntil);
}

/**
 * The highest value that a quorum of the voters has reached. `own` is the value of this node, which counts only if it is
 * a voter: a leader that removes itself is not (thesis §4.2.2).
 */
function reachedByVoters(raft: RaftState, own: number, of: (progress: Progress) => number): number {
  return reachedByQuorum(raft.configuration, (voter) => {
    if (raft.isSelf(voter)) return own;
    const progress = raft.isPresent(voter) ? raft.leadership?.progress.get(voter.id) : undefined;
    return progress === undefined ? -Infinity : of(progress);
  });
}
