import type { NodeId } from './entry.js';
import { followLeader } from './follower.js';
import type { Input } from './input.js';
import { noSession, type SnapshotRequest } from './message.js';
import type { RaftState } from './raft-state.js';
import type { Installing, SnapshotInfo } from './snapshot.js';
import type { SnapshotTransfer } from './status.js';
import { findMalformedSnapshot } from './well-formed.js';

/** InstallSnapshot, receiver implementation (paper figure 13): the leader has sent a chunk. */
export function handleSnapshotRequest(
  raft: RaftState,
  from: NodeId,
  request: SnapshotRequest,
): void {
  const { session, snapshot, offset, data } = request;
  // 1. Reply immediately if term < currentTerm. The higher term in the response makes an old leader step down.
  if (request.term < raft.term) {
    answer(raft, { from, session: noSession, snapshot }, 0);
    return;
  }
  const malformed = findMalformedSnapshot(request);
  if (malformed !== null) {
    raft.emit({ type: 'bad-message', peer: from, reason: malformed });
    return;
  }
  if (!followLeader(raft, from, request.term)) return;
  // Installing the snapshot would need a disk write to replace the log.
  if (raft.storageFault) return;
  if (keepsLog(raft, snapshot)) {
    answerDone(raft, { from, session, snapshot });
    return;
  }

  const { installing } = raft;
  const isSame = installing?.snapshot.id === snapshot.id;
  if (installing !== null && !hasRoomFor(raft, installing, request)) {
    // The leader sends the chunk again, unless it is a duplicate.
    if (isSame) raft.installing = { ...installing, from, session };
    return;
  }
  // 2. Create a new snapshot file if this is the first chunk. The store may already have a part of this snapshot.
  if (!isSame) {
    const { index, bytes } = snapshot;
    raft.emit({ type: 'snapshot-receiving', peer: from, index, bytes });
  }
  // 3. Write the data into the snapshot file at the given offset.
  const received = isSame ? installing.received : 0;
  const storing = [...(installing?.storing ?? []), { offset, end: offset + data.length }];
  raft.installing = { snapshot, from, session, received, storing };
  raft.effects.snapshots.push({ type: 'store', snapshot, offset, data });
}

/** Whether a chunk may be queued while the store is busy: it must directly follow the queued chunks, and fit within the limits. */
function hasRoomFor(
  { limits }: RaftState,
  { snapshot, storing }: Installing,
  request: SnapshotRequest,
): boolean {
  const [first] = storing;
  if (first === undefined) return true;
  const continues = request.snapshot.id === snapshot.id && request.offset === storing.at(-1)?.end;
  const waitingBytes = request.offset - first.offset;
  return continues && storing.length < limits.maxInflight && waitingBytes < limits.maxInflightBytes;
}

/** The store has stored a chunk, or failed to. */
export function snapshotStored(
  raft: RaftState,
  { snapshot, received }: Extract<Input, { type: 'snapshot-stored' }>,
): void {
  const isComplete = received === snapshot.bytes;
  if (isComplete && snapshot.index > (raft.snapshot?.index ?? 0)) raft.snapshot = snapshot;
  const { installing } = raft;
  if (installing?.snapshot.id !== snapshot.id) return;
  if (isComplete) {
    raft.installing = null;
    install(raft, installing.snapshot);
    answerDone(raft, installing);
    return;
  }
  const [chunk, ...storing] = installing.storing;
  raft.installing = { ...installing, received, storing };
  // 4. Reply and wait for more. If the chunk was not stored, send no reply: the leader sends it again after a timeout.
  if (received !== chunk?.offset) answer(raft, installing, received);
}

/** 5. The snapshot is saved. Its entries are committed, even if another node has become leader meanwhile. */
function install(raft: RaftState, snapshot: SnapshotInfo): void {
  // 7. Discard the entire log. 8. Reset the state machine, and take the snapshot's configuration.
  if (!keepsLog(raft, snapshot)) raft.beginAnew(snapshot);
  const { index, term } = snapshot;
  raft.emit({ type: 'snapshot-installed', index, term });
}

/**
 * 6. If the log has the snapshot's last entry, with the same term, the entries after it are kept. Then the only new
 * information is that this entry is committed. A late snapshot of entries that are already committed is ignored, because
 * it would reset the state machine to an older state (etcd#1763).
 */
function keepsLog(raft: RaftState, { index, term }: SnapshotInfo): boolean {
  if (index > raft.commitIndex && raft.log.termAt(index) !== term) return false;
  raft.commitTo(index);
  return true;
}

/** The data that a response to the leader needs. */
interface SnapshotSource {
  readonly from: NodeId;
  readonly session: number;
  readonly snapshot: SnapshotInfo;
}

function answer(
  raft: RaftState,
  { from, session, snapshot }: SnapshotSource,
  received: number,
): void {
  const { term } = raft;
  const { index } = snapshot;
  raft.send(from, { type: 'snapshot-response', term, session, index, received, done: false });
}

/** Acknowledges that everything up to the snapshot's index is durable on this node. */
function answerDone(raft: RaftState, { from, session, snapshot }: SnapshotSource): void {
  const { term } = raft;
  const { index, bytes: received } = snapshot;
  raft.sendWhenDurable(from, {
    type: 'snapshot-response',
    term,
    session,
    index,
    received,
    done: true,
  });
}

export function installingStatus({ installing, commitIndex }: RaftState): SnapshotTransfer | null {
  // The transfer may have become unnecessary because the leader has replicated the entries.
  if (installing === null || installing.snapshot.index <= commitIndex) return null;
  const { index, bytes } = installing.snapshot;
  return { index, receivedBytes: installing.received, bytes };
}
