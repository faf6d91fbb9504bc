import type { LogIndex } from './entry.js';
import type { RaftState } from './raft-state.js';
import type { SnapshotInfo } from './snapshot.js';

/** Limit of the entries kept for followers that are catching up, as a multiple of the snapshot limits. */
const keptSnapshots = 4;
/** No entries are kept for a follower that has not answered for this many election timeouts. */
const silentTimeouts = 10;

/** This node has stored a snapshot of its state: compacts the log, in memory and on disk (paper §7). */
export function snapshotTaken(raft: RaftState, snapshot: SnapshotInfo): void {
  const previous = raft.snapshot?.index ?? 0;
  if (snapshot.index <= previous) return;
  raft.snapshot = snapshot;
  const compacted = Math.min(raft.log.base.index, previous);
  raft.log.compact(lastUnneeded(raft, snapshot.index, raft.limits.trailingEntries));
  const upTo = Math.min(raft.log.base.index, snapshot.index);
  if (upTo <= compacted) return;
  raft.emit({ type: 'log-compacted', upTo });
  raft.effects.snapshots.push({ type: 'compact', upTo });
}

/**
 * Removes older applied entries from memory, although no snapshot covers them. Between two snapshots the log can grow
 * as large as the state. The disk keeps the entries for a restart, and a follower that lacks them gets a new snapshot.
 */
export function evictEntries(raft: RaftState, appliedIndex: LogIndex): void {
  const { trailingEntries, snapshotEntries } = raft.limits;
  raft.log.compact(lastUnneeded(raft, appliedIndex, Math.max(trailingEntries, snapshotEntries)));
}

/** The last entry that no follower is likely to need. `kept` entries up to `index` stay for those that lag slightly. */
function lastUnneeded(raft: RaftState, index: LogIndex, kept: number): LogIndex {
  const trailing = raft.log.baseKeeping(kept, raft.limits.snapshotBytes, index);
  // Entries that are not durable yet must stay: the log on disk cannot start after an entry that it does not have.
  return Math.min(trailing, baseForCatchingUp(raft, index), raft.disk.durableIndex);
}

/**
 * A follower that gets a snapshot needs the entries after it, otherwise it would need the next snapshot as well. These
 * are limited too, so that a slow follower cannot make the log grow without limit.
 */
function baseForCatchingUp(raft: RaftState, index: LogIndex): LogIndex {
  const { log, limits, timing, snapshot } = raft;
  const since = raft.now - silentTimeouts * timing.electionMs[1];
  const needed = [...(raft.leadership?.progress.values() ?? [])]
    .filter(({ isCatchingUp, lastContact }) => isCatchingUp && lastContact >= since)
    .map(({ outgoing, match }) => outgoing?.snapshot.index ?? match);
  const { snapshotEntries, snapshotBytes, snapshotPercent = 0 } = limits;
  const limit = Math.min(
    log.baseKeeping(keptSnapshots * snapshotEntries, keptSnapshots * snapshotBytes, index),
    log.baseKeeping(Infinity, ((snapshot?.bytes ?? 0) * snapshotPercent) / 100, index),
  );
  return Math.max(Math.min(...needed), limit);
}
