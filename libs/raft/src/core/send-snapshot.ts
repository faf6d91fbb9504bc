import type { LogIndex, NodeId } from './entry.js';
import type { Input } from './input.js';
import type { SnapshotResponse } from './message.js';
import { OutgoingSnapshot } from './outgoing-snapshot.js';
import type { Progress } from './progress.js';
import type { RaftState } from './raft-state.js';
import { currentStream, reportProgress } from './replication.js';

/** InstallSnapshot, sender: starts, continues and ends the snapshot transfers to followers whose next entry is compacted (paper §7). */
export function sendSnapshots(raft: RaftState): void {
  for (const progress of raft.leadership?.progress.values() ?? []) {
    const needsSnapshot = progress.next <= raft.log.evicted.base.index;
    const { outgoing } = progress;
    if (outgoing !== null && !(needsSnapshot && raft.log.follows(outgoing.snapshot))) {
      progress.endSnapshot();
      reportProgress(raft, progress);
    }
    if (progress.next <= raft.log.base.index) progress.isCatchingUp = true;
    if (needsSnapshot && progress.outgoing === null) begin(raft, progress);
    readChunk(raft, progress);
  }
}

function begin(raft: RaftState, progress: Progress): void {
  const { snapshot } = raft;
  if (snapshot === null || !raft.log.follows(snapshot)) return;
  progress.beginSnapshot(new OutgoingSnapshot(snapshot, raft.timing.electionMs[0]));
  const { index, bytes } = snapshot;
  raft.emit({ type: 'snapshot-sending', peer: progress.id, index, bytes });
}

function readChunk(raft: RaftState, { id: to, session, outgoing }: Progress): void {
  if (outgoing?.needsChunk(raft.limits) !== true) return;
  outgoing.reading();
  const { snapshot, next: offset } = outgoing;
  raft.effects.snapshots.push({ type: 'read', to, session, snapshot, offset });
}

/** The driver has read a chunk from this node's store: sends it. */
export function snapshotRead(
  raft: RaftState,
  { to, session, snapshot, offset, data }: Extract<Input, { type: 'snapshot-read' }>,
): void {
  const progress = raft.leadership?.progress.get(to);
  const outgoing = progress?.outgoing;
  if (progress?.session !== session || outgoing?.snapshot.id !== snapshot.id) return;
  if (data !== null && data.length > 0) {
    if (!outgoing.chunkRead(offset, data.length, raft.now)) return;
    const { term } = raft;
    raft.send(to, { type: 'snapshot-request', term, session, snapshot, offset, data });
    return;
  }
  outgoing.readFailed(raft.now);
  // The store may have replaced the snapshot by a newer one.
  if (raft.snapshot?.id !== snapshot.id) begin(raft, progress);
}

/** The leader's handling of an InstallSnapshot response (paper figure 13). */
export function handleSnapshotResponse(
  raft: RaftState,
  from: NodeId,
  response: SnapshotResponse,
): void {
  const progress = currentStream(raft, from, response);
  if (progress === undefined) return;
  progress.lastContact = raft.now;
  const { index, received, done } = response;
  const outgoing = progress.outgoing?.snapshot.index === index ? progress.outgoing : null;
  if (index > raft.log.lastIndex || received > (outgoing?.snapshot.bytes ?? Infinity)) {
    const reason = `acknowledges ${received} bytes of snapshot ${index}, which were never sent`;
    raft.emit({ type: 'bad-message', peer: from, reason });
  } else if (!done) {
    outgoing?.received(received, raft.now);
  } else {
    completed(raft, progress, { index, isCurrent: outgoing !== null });
  }
}

/** The follower has everything up to `index`. `isCurrent` says whether its response is about the snapshot that is being sent. */
function completed(
  raft: RaftState,
  progress: Progress,
  { index, isCurrent }: { index: LogIndex; isCurrent: boolean },
): void {
  if (isCurrent) {
    progress.endSnapshot();
    raft.emit({ type: 'snapshot-sent', peer: progress.id, index });
  }
  progress.matched(index);
  if (isCurrent) reportProgress(raft, progress);
}
