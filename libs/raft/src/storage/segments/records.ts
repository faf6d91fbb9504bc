import type { LogWrite } from '../../core/effects.js';
import type { HardState, LogIndex } from '../../core/entry.js';
import { EntryBatch } from '../../core/entry-batch.js';
import type { LogBase } from '../../core/snapshot.js';
import type { LogImage } from '../log-image.js';

/**
 * A frame contains these records. Each starts with its tag (u8), and numbers are little-endian:
 *
 *   commit index   index u48; at most one, and the first record
 *   term and vote  term u48, length of the vote u8 (0 for no vote), the vote in UTF-8
 *   base           index u48, term u48; removes all entries, and the log continues after this one
 *   entries        their number u32, the entries as in core/entry-batch.ts
 *
 * Zeros fill the rest of the frame, so the tag 0 ends the records.
 */
const endTag = 0;
const hardStateTag = 1;
const baseTag = 3;
const commitTag = 4;
const entriesTag = 5;
const hardStateHeaderBytes = 8;
const baseBytes = 13;
const commitBytes = 7;
const entriesHeaderBytes = 5;

export interface FrameContent {
  readonly batch: readonly LogWrite[];
  /** The commit index. null if it has not changed since the last frame. */
  readonly commit: LogIndex | null;
}

export function recordsBytes({ batch, commit }: FrameContent): number {
  let bytes = commit === null ? 0 : commitBytes;
  for (const { hardState, base, entries } of batch) {
    if (hardState !== null) {
      bytes += hardStateHeaderBytes + Buffer.byteLength(hardState.votedFor ?? '');
    }
    if (base !== null) bytes += baseBytes;
    if (entries.length > 0) bytes += entriesHeaderBytes + EntryBatch.of(entries).bytes.length;
  }
  return bytes;
}

/** Returns the offset after the last record. */
export function writeRecords(buffer: Buffer, offset: number, content: FrameContent): number {
  let at = offset;
  if (content.commit !== null) at = writeCommit(buffer, at, content.commit);
  for (const { hardState, base, entries } of content.batch) {
    if (hardState !== null) at = writeHardState(buffer, at, hardState);
    if (base !== null) at = writeBase(buffer, at, base);
    if (entries.length > 0) at = writeEntries(buffer, at, EntryBatch.of(entries));
  }
  return at;
}

export type RecordTarget = Pick<LogImage, 'hardState' | 'append' | 'startAfter' | 'commit'>;

/**
 * Applies the records to the image. The data of the entries are views of `body`.
 * @returns the same as `firstChangedBy` for the writes of the frame
 * @throws RangeError when a record is invalid, or when its entries leave a gap in the log
 */
export function readRecords(body: Buffer, image: RecordTarget): LogIndex {
  let first = Infinity;
  let at = 0;
  while (at < body.length) {
    const tag = body[at];
    if (tag === hardStateTag) {
      const { hardState, end } = readHardState(body, at);
      image.hardState = hardState;
      at = end;
    } else if (tag === entriesTag) {
      const start = at + entriesHeaderBytes;
      const run = EntryBatch.read(body.subarray(start), body.readUInt32LE(at + 1));
      image.append(run);
      if (run.length > 0) first = Math.min(first, run.indexAt(0));
      at = start + run.bytes.length;
    } else if (tag === baseTag) {
      image.startAfter(readBase(body, at));
      first = 0;
      at += baseBytes;
    } else if (tag === commitTag) {
      image.commit(body.readUIntLE(at + 1, 6));
      at += commitBytes;
    } else if (tag === endTag) {
      break;
    } else {
      throw new RangeError(`unknown record type ${String(tag)}`);
    }
  }
  return first;
}

function writeCommit(buffer: Buffer, offset: number, index: LogIndex): number {
  buffer[offset] = commitTag;
  buffer.writeUIntLE(index, offset + 1, 6);
  return offset + commitBytes;
}

function writeHardState(buffer: Buffer, offset: number, { term, votedFor }: HardState): number {
  const start = offset + hardStateHeaderBytes;
  const vote = votedFor ?? '';
  buffer[offset] = hardStateTag;
  buffer.writeUIntLE(term, offset + 1, 6);
  buffer.writeUInt8(Buffer.byteLength(vote), offset + 7);
  return start + buffer.write(vote, start);
}

function readHardState(buffer: Buffer, offset: number): { hardState: HardState; end: number } {
  const start = offset + hardStateHeaderBytes;
  const term = buffer.readUIntLE(offset + 1, 6);
  const end = start + buffer.readUInt8(offset + 7);
  if (end > buffer.length) throw new RangeError('the record of term and vote is incomplete');
  const votedFor = end === start ? null : buffer.toString('utf8', start, end);
  return { hardState: { term, votedFor }, end };
}

function writeEntries(buffer: Buffer, offset: number, run: EntryBatch): number {
  const start = offset + entriesHeaderBytes;
  buffer[offset] = entriesTag;
  buffer.writeUInt32LE(run.length, offset + 1);
  buffer.set(run.bytes, start);
  return start + run.bytes.length;
}

function writeBase(buffer: Buffer, offset: number, { index, term }: LogBase): number {
  buffer[offset] = baseTag;
  buffer.writeUIntLE(index, offset + 1, 6);
  buffer.writeUIntLE(term, offset + 7, 6);
  return offset + baseBytes;
}

function readBase(buffer: Buffer, offset: number): LogBase {
  return { index: buffer.readUIntLE(offset + 1, 6), term: buffer.readUIntLE(offset + 7, 6) };
}
