import { LogImage } from '../log-image.js';
import { corrupt, storageFault } from '../storage-fault.js';
import { readFrame } from './frame.js';
import type { Frame } from './frame.js';
import { FrameIndex } from './frame-index.js';
import type { StoredSegment } from './free-files.js';
import { readRecords } from './records.js';
import { hasRaisedSeal } from './seal.js';
import type { SegmentList } from './segment-list.js';
import { decodeSegmentHeader, headerBytes } from './segment.js';
import type { SegmentHeader } from './segment.js';
import { classifyTail } from './torn-tail.js';
import type { VolumeFiles } from '../files/volume-files.js';

export interface Replayed {
  readonly image: LogImage;
  readonly headers: readonly StoredSegment[];
  readonly index: FrameIndex;
  readonly end: LogEnd;
}

/** The end of the log, which has to be rewritten before new frames are added (segment-writer.ts). */
export interface LogEnd {
  /** The last segment's header. */
  readonly segment: SegmentHeader;
  /** Offset of the next frame. */
  readonly position: number;
  /** Sequence number of the next frame. */
  readonly sequence: number;
  /** The last valid frames that may have been in flight when the process died. They end at `position`. */
  readonly lastFrames: Buffer;
  /** The end of the torn frames that start at `position`. null if there are none. */
  readonly tornEnd: number | null;
}

interface Segment {
  readonly path: string;
  readonly header: SegmentHeader;
  readonly bytes: Buffer;
}

/**
 * Reads the log from its segments. Changes no file.
 * @throws StorageError `corrupt`, with file and byte offset
 */
export async function replay(
  files: VolumeFiles,
  list: SegmentList,
  mark: number,
): Promise<Replayed> {
  let segment = await readSegment(files, list, list.first, mark);
  const image = new LogImage(segment.header.before);
  const index = new FrameIndex();
  const headers = [asStored(segment)];
  while (segment.header.number < list.last) {
    const next = await readSegment(files, list, segment.header.number + 1, mark);
    new FrameReader(segment, image, index).readUntil(next.header.firstSequence);
    headers.push(asStored(next));
    segment = next;
  }
  return { image, headers, index, end: new FrameReader(segment, image, index).readToEnd() };
}

function asStored({ header, bytes }: Segment): StoredSegment {
  return { ...header, hasRaisedSeal: hasRaisedSeal(bytes, headerBytes, header.number) };
}

async function readSegment(
  files: VolumeFiles,
  list: SegmentList,
  number: number,
  mark: number,
): Promise<Segment> {
  const path = list.path(number, 'log');
  let bytes: Buffer;
  try {
    bytes = await files.read(path);
  } catch (error) {
    throw storageFault(`cannot read ${path}`, error);
  }
  return { path, bytes, header: decodeSegmentHeader(bytes, path, { mark, number }) };
}

/** Reads the frames of one segment in order, and applies them to the image and the index. */
class FrameReader {
  private readonly segment: Segment;
  private readonly image: LogImage;
  private readonly index: FrameIndex;
  private position = headerBytes;
  private sequence: number;
  /** The last frame, and those before it that were in flight when it was written. */
  private lastFrames: readonly Frame[] = [];

  constructor(segment: Segment, image: LogImage, index: FrameIndex) {
    this.segment = segment;
    this.image = image;
    this.index = index;
    this.sequence = segment.header.firstSequence;
  }

  /**
   * Reads a segment that another one follows. All frames before `sequence` were durable when the next segment
   * was started. Later frames are left over from failed writes and are ignored.
   */
  readUntil(sequence: number): void {
    while (this.sequence < sequence) {
      if (!this.readFrame()) {
        throw this.damage(`frame ${this.sequence} is missing or has changed`);
      }
    }
  }

  readToEnd(): LogEnd {
    while (this.readFrame());
    const { position, sequence } = this;
    const { bytes, header } = this.segment;
    const tail = classifyTail(bytes, position, sequence, header);
    if (tail.kind === 'damaged') throw this.damage(tail.found);
    return {
      segment: header,
      position,
      sequence,
      lastFrames: Buffer.concat(this.lastFrames.map((frame) => frame.asWritten())),
      tornEnd: tail.kind === 'torn' ? tail.end : null,
    };
  }

  /** Applies the next frame. Returns false if there is no valid one. */
  private readFrame(): boolean {
    const { bytes, header } = this.segment;
    const frame = readFrame(bytes, this.position, this.sequence, header);
    if (frame === null) return false;
    const { position, sequence, image } = this;
    const place = { segment: header.number, position, sequence, bytes: frame.bytes };
    try {
      const first = readRecords(frame.records, image);
      this.index.add(place, first, image.lastIndex);
    } catch (error) {
      throw this.damage(`frame ${this.sequence} cannot be read: ${String(error)}`);
    }
    this.lastFrames = [...this.lastFrames, frame].slice(-1 - frame.inFlight);
    this.position += frame.bytes;
    this.sequence += 1;
    return true;
  }

  private damage(found: string): Error {
    return corrupt(this.segment.path, this.position, found);
  }
}
