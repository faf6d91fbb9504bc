import { crc32 } from '../../platform.js';
import type { VolumeFiles } from '../files/volume-files.js';
import type { LogBefore } from '../log-summary.js';
import { corrupt } from '../storage-fault.js';
import { StorageError } from '../../errors.js';

export interface SegmentSettings {
  readonly files: VolumeFiles;
  /** The directory of the segments. */
  readonly dir: string;
  /** See `volumeMark`. */
  readonly mark: number;
  /** Size of a new segment; the first ones are smaller. A larger frame gets a segment of its own size. */
  readonly segmentBytes: number;
  /** Frames of this size or larger may be written while others are in flight (segment-writer.ts). */
  readonly largeBytes: number;
}

/**
 * The log is a sequence of segment files, `00000001.log`, `00000002.log` and so on. Each file has its full size
 * before it is used, so a write changes no metadata and its sync waits for the disk only once. A new segment
 * reuses the file of a removed one (`00000001.free`), or a new file filled with zeros.
 *
 * The number after the last segment belongs to a spare, `00000003.spare`. It exists before the first frame of
 * that segment is written, and as long as that segment is the last one. So the numbers in the directory have no
 * gap, first the logs and then a spare. Otherwise a file was lost.
 *
 * The header of a segment contains the state of the log before it. So any segment can be the first one, and
 * segments with only compacted entries can be removed (live-segments.ts).
 */
export type SegmentKind = 'log' | 'spare' | 'free';

export interface SegmentName {
  readonly number: number;
  readonly kind: SegmentKind;
}

export function segmentName(number: number, kind: SegmentKind): string {
  return `${String(number).padStart(8, '0')}.${kind}`;
}

/** null if the name is not that of a segment file. */
export function parseSegmentName(name: string): SegmentName | null {
  const match = /^(\d{8,})\.(log|spare|free)$/.exec(name);
  if (match === null) return null;
  return { number: Number(match[1]), kind: match[2] as SegmentKind };
}

/** Identifies a segment among those of all volumes. */
export interface SegmentId {
  /** See `volumeMark`. */
  readonly mark: number;
  readonly number: number;
}

export interface SegmentHeader extends SegmentId {
  /** Size of the whole file. It never changes. */
  readonly bytes: number;
  /** Sequence number of its first frame. Frames of the previous segment from this number on are invalid. */
  readonly firstSequence: number;
  /** The state of the log before this segment. */
  readonly before: LogBefore;
}

/** The header has its own sector, so no write of a frame changes it. */
export const headerBytes = 512;

const magic = Buffer.from('QUORATE\n');
const formatVersion = 5;
const crcAt = 8;
const checkedFrom = 12;

export function encodeSegmentHeader(header: SegmentHeader): Buffer {
  const bytes = Buffer.alloc(headerBytes);
  bytes.set(magic);
  bytes.writeUInt32LE(formatVersion, 12);
  bytes.writeUInt32LE(header.mark, 16);
  bytes.writeUIntLE(header.number, 20, 6);
  bytes.writeUIntLE(header.bytes, 26, 6);
  bytes.writeUIntLE(header.firstSequence, 32, 6);
  writeBefore(bytes, header.before);
  bytes.writeUInt32LE(crc32(bytes.subarray(checkedFrom)), crcAt);
  return bytes;
}

/**
 * Reads and checks the header of a segment. The header was durable before the file became a segment, so any
 * error in it is damage.
 * @param file the path, for error messages
 * @throws StorageError `corrupt`, or `failed` for an unknown format
 */
export function decodeSegmentHeader(
  segment: Buffer,
  file: string,
  expected: SegmentId,
): SegmentHeader {
  if (segment.length < headerBytes) throw corrupt(file, segment.length, 'its header is incomplete');
  if (!segment.subarray(0, magic.length).equals(magic)) {
    throw corrupt(file, 0, 'it does not start like a log segment');
  }
  const checked = segment.subarray(checkedFrom, headerBytes);
  if (segment.readUInt32LE(crcAt) !== crc32(checked)) {
    throw corrupt(file, crcAt, 'the checksum of its header is wrong');
  }
  checkFormat(segment.readUInt32LE(12), file);
  const header: SegmentHeader = {
    mark: segment.readUInt32LE(16),
    number: segment.readUIntLE(20, 6),
    bytes: segment.readUIntLE(26, 6),
    firstSequence: segment.readUIntLE(32, 6),
    before: readBefore(segment),
  };
  if (header.mark !== expected.mark) throw corrupt(file, 16, 'it belongs to another volume');
  if (header.number !== expected.number) {
    throw corrupt(file, 20, `it is segment ${header.number}, which should have another name`);
  }
  if (header.bytes !== segment.length) {
    throw corrupt(file, segment.length, `it has ${segment.length} of ${header.bytes} bytes`);
  }
  return header;
}

/**
 * A version that changes the format accepts the old number here, and chooses the reader of its frames in
 * replay.ts. It writes new frames only to new segments, and does not reuse the files of old ones.
 */
function checkFormat(format: number, file: string): void {
  if (format === formatVersion) return;
  throw new StorageError(
    'failed',
    `${file} has log format ${format}, but this version reads only format ${formatVersion}. ` +
      'Nothing was changed. Start the version that wrote the file.',
  );
}

function writeBefore(bytes: Buffer, { hardState, last }: LogBefore): void {
  const vote = hardState.votedFor ?? '';
  bytes.writeUIntLE(last.index, 38, 6);
  bytes.writeUIntLE(last.term, 44, 6);
  bytes.writeUIntLE(hardState.term, 50, 6);
  bytes.writeUInt8(Buffer.byteLength(vote), 56);
  bytes.write(vote, 57);
}

function readBefore(bytes: Buffer): LogBefore {
  const voteEnd = 57 + bytes.readUInt8(56);
  const votedFor = voteEnd === 57 ? null : bytes.toString('utf8', 57, voteEnd);
  return {
    last: { index: bytes.readUIntLE(38, 6), term: bytes.readUIntLE(44, 6) },
    hardState: { term: bytes.readUIntLE(50, 6), votedFor },
  };
}

/** A number that is part of each segment and frame, so that those of another volume are not accepted. */
export function volumeMark(incarnation: string): number {
  return crc32(incarnation);
}
