import { decodeConfiguration } from './configuration.js';
import { EntryBatch } from './entry-batch.js';
import type { AppendRequest, SnapshotRequest } from './message.js';

/**
 * Checks the entries of a request. Returns why they are invalid, or null. Invalid entries would leave a gap in the log,
 * violate the log matching property (paper §5.3), or be unreadable.
 */
export function findMalformed({
  prevIndex,
  prevTerm,
  term,
  entries,
}: AppendRequest): string | null {
  const run = EntryBatch.of(entries);
  let lastTerm = prevTerm;
  for (let position = 0; position < run.length; position++) {
    const index = prevIndex + 1 + position;
    const entryTerm = run.termAt(position);
    if (run.indexAt(position) !== index) {
      return `has entry ${run.indexAt(position)} in place of entry ${index}`;
    }
    if (entryTerm < lastTerm) {
      return `has entry ${index} with term ${entryTerm} after an entry of term ${lastTerm}`;
    }
    lastTerm = entryTerm;
  }
  for (const { index, data } of run.ofType('configuration')) {
    try {
      decodeConfiguration(data);
    } catch {
      return `has an unreadable configuration at entry ${index}`;
    }
  }
  return lastTerm > term ? `has an entry of term ${lastTerm} in term ${term}` : null;
}

/** Checks a chunk and the metadata of its snapshot. Returns why they are invalid, or null. */
export function findMalformedSnapshot(request: SnapshotRequest): string | null {
  const { term, snapshot, offset, data } = request;
  const { index, configuration, bytes } = snapshot;
  if (index < 1) return 'has a snapshot without entries';
  if (snapshot.term > term) return `has a snapshot of term ${snapshot.term} in term ${term}`;
  if (configuration.index > index) {
    return `has a snapshot at index ${index} with the later configuration ${configuration.index}`;
  }
  if (data.length === 0 || offset + data.length > bytes) {
    return `has ${data.length} bytes at offset ${offset} of a snapshot with ${bytes} bytes`;
  }
  return null;
}
