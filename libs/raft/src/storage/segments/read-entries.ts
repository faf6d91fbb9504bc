import { join } from '../../platform.js';
import type { LogIndex } from '../../core/entry.js';
import { EntryList } from '../../core/entry-list.js';
import type { EntryBatch } from '../../core/entry-batch.js';
import { StorageError } from '../../errors.js';
import { closeFailed } from '../files/close-failed.js';
import { blankLog } from '../log-summary.js';
import { attempt, corrupt, isCode } from '../storage-fault.js';
import { readFrame } from './frame.js';
import type { FrameIndex, Frames } from './frame-index.js';
import { readRecords, type RecordTarget } from './records.js';
import { segmentName, type SegmentSettings } from './segment.js';

export type LogPlace = Pick<SegmentSettings, 'files' | 'dir' | 'mark'>;

const advice = 'The entries are not sent to other nodes. Check the disk.';

/**
 * Reads entries while the log is in use. The segment may be removed and its file reused meanwhile. Then the read fails,
 * because each frame names its segment.
 * @throws StorageError `failed`, `corrupt`
 */
export async function readEntries(
  place: LogPlace,
  index: FrameIndex,
  from: LogIndex,
  maxBytes: number,
): Promise<EntryBatch> {
  const missing = () => new StorageError('failed', `the log in ${place.dir} has no entry ${from}`);
  const frames = index.find(from, maxBytes);
  if (frames === null) throw missing();
  const path = join(place.dir, segmentName(frames.segment, 'log'));
  const bytes = await attempt(`cannot read ${path}`, readBytes(place, path, frames));
  const found = new EntriesFrom(from);
  const segment = { mark: place.mark, number: frames.segment };
  for (let at = 0, { sequence } = frames; at < frames.bytes; sequence++) {
    const frame = readFrame(bytes, at, sequence, segment);
    if (frame === null) {
      throw corrupt(path, frames.position + at, `frame ${sequence} has changed`, advice);
    }
    readRecords(frame.records, found);
    at += frame.bytes;
  }
  if (found.entries.length === 0) throw missing();
  return found.entries.batch(0, Infinity, frames.last - from + 1);
}

/** A compacted segment that is kept for reading has the name of a free file. */
async function readBytes({ files, dir }: LogPlace, path: string, frames: Frames): Promise<Buffer> {
  const file = await files.openToRead(path).catch((error: unknown) => {
    if (!isCode(error, 'ENOENT')) throw error;
    return files.openToRead(join(dir, segmentName(frames.segment, 'free')));
  });
  try {
    return await file.read(frames.position, frames.bytes);
  } finally {
    await closeFailed(file);
  }
}

/** Collects the entries from one index on. Later records replace earlier entries, as in the whole log. */
class EntriesFrom implements RecordTarget {
  hardState = blankLog.hardState;
  readonly entries = new EntryList();

  constructor(private readonly from: LogIndex) {}

  append(run: EntryBatch): void {
    const position = run.indexAt(0) - this.from;
    // It follows entries of an earlier frame. A later record of this frame replaces both.
    if (position > this.entries.length) return;
    this.entries.truncate(Math.max(0, position));
    if (position + run.length > 0) this.entries.append(run.slice(-position, run.length));
  }

  startAfter(): void {
    this.entries.truncate(0);
  }

  commit(): void {
    // Only the entries matter here.
  }
}
