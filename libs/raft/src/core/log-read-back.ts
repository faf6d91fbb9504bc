import { EntryBatch } from './entry-batch.js';
import type { Input } from './input.js';
import type { Progress } from './progress.js';
import type { RaftState } from './raft-state.js';

/** After this many failed reads in a row, the follower gets a snapshot in place of the entries. */
const maxFailures = 3;
/** One read fills this share of `maxInflightBytes`. Smaller reads would be too slow on a busy leader. */
const readShare = 1 / 4;

/**
 * The entries of the next append request to a follower whose next entry was evicted from memory. If they have not been read
 * yet, returns none and asks the driver for them.
 */
export function readBack(raft: RaftState, { id: to, next: from, readAhead }: Progress): EntryBatch {
  const entries = readAhead.batch(from, raft.limits);
  if (entries.length > 0 || readAhead.reading !== null || readAhead.isPaused) return entries;
  readAhead.release();
  readAhead.reading = from;
  const maxBytes = Math.ceil(raft.limits.maxInflightBytes * readShare);
  raft.effects.snapshots.push({ type: 'read-entries', to, from, maxBytes });
  return entries;
}

/** The driver has read entries from the log store, or failed to. Only entries with the expected terms are ever sent. */
export function entriesRead(
  raft: RaftState,
  { to, from, result }: Extract<Input, { type: 'entries-read' }>,
): void {
  const readAhead = raft.leadership?.progress.get(to)?.readAhead;
  if (readAhead?.reading !== from) return;
  readAhead.reading = null;
  const { evicted } = raft.log;
  // The entries were compacted during the read.
  if (from <= evicted.base.index) return;
  // Entries after the evicted ones may have been replaced since they were written.
  const entries =
    'error' in result ? EntryBatch.none : result.slice(0, evicted.lastIndex - from + 1);
  if (evicted.matches(from, entries)) return readAhead.succeeded(entries);
  const error = 'error' in result ? result.error : 'the log store returned other entries';
  raft.emit({ type: 'log-read-failed', peer: to, index: from, error });
  readAhead.failed();
  if (readAhead.failures >= maxFailures) raft.log.compact(from);
}
