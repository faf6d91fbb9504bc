import type { LogIndex } from './entry.js';
import type { RaftState } from './raft-state.js';
import type { SnapshotInfo } from './snapshot.js';

/** Limit of the entries kept for followers that are catching up, as a multiple of the snapshot limits. */
const keptSnapshots = 4;
/**
 * The limit of entries kept on disk, independent of `snapshotEntries`. Their number needs a limit, because a small entry can
 * occupy a whole sector.
 */
const keptEntriesOnDisk = 400_000;
/**
 * The disk may also keep this multiple of the snapshot's size. A follower needs the log since its snapshot was taken, and
 * the log that is written during the transfer. If it can keep up, each is smaller than the snapshot.
 */
const keptSizesOnDisk = 2;
/** No entries are kept for a follower that has not responded for this many election timeouts. */
const silentTimeouts = 10;

/** This node has stored a snapshot of its state: compacts the log, in memory and on disk (paper §7). */
export function snapshotTaken(raft: RaftState, snapshot: SnapshotInfo): void {
  // A snapshot with the same index replaces a corrupt or deleted one, and may have another id.
  if (snapshot.index < (raft.snapshot?.index ?? 0)) return;
  const compacted = lastCovered(raft);
  raft.snapshot = snapshot;
  freeMemory(raft, snapshot.index, raft.limits.trailingEntries);
  const upTo = lastCovered(raft);
  if (upTo <= compacted) return;
  raft.emit({ type: 'log-compacted', upTo });
  compactDisk(raft, upTo);
}

/**
 * Removes older applied entries from memory, although no snapshot covers them. Between two snapshots the log can grow
 * as large as the state. The disk keeps the entries for a restart, and for followers that lack them.
 */
export function evictEntries(raft: RaftState, appliedIndex: LogIndex): void {
  const { trailingEntries, snapshotEntries } = raft.limits;
  freeMemory(raft, appliedIndex, Math.max(trailingEntries, snapshotEntries));
}

/** Frees the entries that this node kept for followers while it led. A full disk has no space for the next snapshot. */
export function releaseKeptEntries(raft: RaftState): void {
  const upTo = lastCovered(raft);
  if (raft.log.evicted.base.index < upTo) compactDisk(raft, upTo);
}

/** The last entry that is both evicted from memory and covered by a snapshot. A restart does not need it. */
function lastCovered({ log, snapshot }: RaftState): LogIndex {
  return Math.min(log.base.index, snapshot?.index ?? 0);
}

/** Evicts the entries up to `index` from memory, except the last `kept` of them, which slightly lagging followers may need. */
function freeMemory(raft: RaftState, index: LogIndex, kept: number): void {
  const { log, limits, disk } = raft;
  // Entries that are not durable yet must stay: the log on disk cannot start after an entry that it does not have.
  const upTo = Math.min(log.baseKeeping(kept, limits.snapshotBytes, index), disk.durableIndex);
  raft.assert(upTo <= raft.commitIndex, 'only committed entries leave the memory');
  if (raft.readsLog) log.evict(upTo);
  else log.compact(Math.min(upTo, Math.max(baseForCatchingUp(raft), lowestInMemory(raft, index))));
}

function compactDisk(raft: RaftState, upTo: LogIndex): void {
  const { log } = raft;
  log.compact(Math.min(upTo, Math.max(baseForCatchingUp(raft), lowestOnDisk(raft, upTo))));
  const keepAfter = Math.min(upTo, log.evicted.base.index);
  raft.effects.snapshots.push({ type: 'compact', upTo, keepAfter });
}

/**
 * A follower that is catching up needs the entries after its log or its snapshot. Otherwise it would need the next
 * snapshot as well. Infinity if there is no such follower.
 */
function baseForCatchingUp({ leadership, now, timing }: RaftState): LogIndex {
  const since = now - silentTimeouts * timing.electionMs[1];
  const needed = [...(leadership?.progress.values() ?? [])]
    .filter(({ isCatchingUp, lastContact }) => isCatchingUp && lastContact >= since)
    .map(({ outgoing, match }) => outgoing?.snapshot.index ?? match);
  return Math.min(...needed);
}

/** How far a slow follower can hold back compaction on disk: the lowest base index that the log keeps for it. */
function lowestOnDisk({ log, limits, snapshot }: RaftState, index: LogIndex): LogIndex {
  const byLimits = log.evicted.baseKeeping(keptSnapshots * limits.snapshotBytes, index);
  return Math.min(
    Math.max(byLimits, index - keptEntriesOnDisk),
    log.evicted.baseKeeping(keptSizesOnDisk * (snapshot?.bytes ?? 0), index),
  );
}

/** How far a slow follower can hold back eviction from memory, if the log store cannot read entries back. */
function lowestInMemory({ log, limits, snapshot }: RaftState, index: LogIndex): LogIndex {
  const { snapshotEntries, snapshotBytes, snapshotPercent = 0 } = limits;
  return Math.min(
    log.baseKeeping(keptSnapshots * snapshotEntries, keptSnapshots * snapshotBytes, index),
    log.baseKeeping(Infinity, ((snapshot?.bytes ?? 0) * snapshotPercent) / 100, index),
  );
}
