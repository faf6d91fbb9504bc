import { join } from '../../platform.js';
import { closeFailed } from '../files/close-failed.js';
import type { LogSummary } from '../log-summary.js';
import { storageFault } from '../storage-fault.js';
import type { FrameIndex } from './frame-index.js';
import { FreeFiles } from './free-files.js';
import { LiveSegments } from './live-segments.js';
import { encodeSegmentHeader, headerBytes, segmentName, type SegmentSettings } from './segment.js';
import type { SegmentHeader, SegmentKind } from './segment.js';
import { SpareMaker } from './spare.js';
import { SyncedFile } from './synced-file.js';

/** The segment that is being written. */
export interface OpenSegment {
  readonly number: number;
  readonly path: string;
  readonly file: SyncedFile;
  readonly bytes: number;
  /** Offset of the next frame. */
  position: number;
}

/** The state of a log before its next frame. */
export interface LogPosition {
  /** Sequence number of the next frame. */
  readonly sequence: number;
  readonly summary: LogSummary;
}

/**
 * Size of the first segment. Each further one has twice the size, up to `segmentBytes`. A node waits until its first
 * segment is filled with zeros, and a large one would delay its start.
 */
const firstBytes = 1024 * 1024;

/** Starts new segments, one after the other. */
export class SegmentStarter {
  readonly live: LiveSegments;
  /** Called after each sync for the next segment, so that several slow syncs do not add up to a stall. */
  progressed: () => void = () => undefined;
  private readonly settings: SegmentSettings;
  private readonly spares: SpareMaker;
  /** Number of the last segment. */
  private number: number;

  constructor(settings: SegmentSettings, segments: readonly SegmentHeader[], index: FrameIndex) {
    const { files, dir, segmentBytes } = settings;
    const free = new FreeFiles(files, dir, segmentBytes);
    this.settings = settings;
    this.live = new LiveSegments(settings, segments, free, index);
    this.spares = new SpareMaker(files, dir, free, () => this.progressed());
    this.number = this.live.last;
  }

  /** Creates the file of the next segment in the background. */
  prepare(): void {
    const number = this.number + 1;
    this.spares.prepare(number, this.sizeOf(number));
  }

  /**
   * Closes the last segment and starts the next one, with space for a frame of this size. After a rejection, do
   * not write to the last segment: the next one may exist already, and then such a frame would be ignored.
   * @throws StorageError
   */
  async start(frame: number, last: OpenSegment | null, end: LogPosition): Promise<OpenSegment> {
    try {
      await last?.file.close();
      return await this.make(this.number + 1, frame, end);
    } catch (error) {
      throw storageFault(`cannot create ${this.path(this.number + 1, 'log')}`, error);
    }
  }

  /**
   * Closes a segment after a failed write. If it has no valid frame, the next segment replaces it. Otherwise a
   * disk that fails for a long time would be filled with empty segments.
   */
  async abandon(last: OpenSegment, isEmpty: boolean): Promise<void> {
    if (isEmpty) this.number -= 1;
    await closeFailed(last.file);
  }

  close(): Promise<void> {
    return this.spares.close();
  }

  /**
   * Writes the header to the spare, and then renames it, so a file named as a segment is always complete. After
   * a failure it can be repeated, because the segment has no frame yet.
   */
  private async make(
    number: number,
    frame: number,
    { sequence, summary }: LogPosition,
  ): Promise<OpenSegment> {
    const { files, dir, mark } = this.settings;
    const minBytes = Math.max(this.sizeOf(number), headerBytes + frame);
    const { file: spare, bytes } = await this.spares.take(number, minBytes);
    const path = this.path(number, 'log');
    const header = { mark, number, bytes, firstSequence: sequence, before: summary };
    try {
      await spare.write(encodeSegmentHeader(header), 0);
      await spare.datasync();
      this.progressed();
      await files.rename(this.path(number, 'spare'), path);
      await files.syncDirectory(dir);
      this.progressed();
    } catch (error) {
      await closeFailed(spare);
      throw error;
    }
    await spare.close();
    const file = await SyncedFile.open(files, path);
    this.number = number;
    this.live.add(header);
    return { number, path, file, bytes, position: headerBytes };
  }

  private sizeOf(number: number): number {
    return Math.min(this.settings.segmentBytes, firstBytes * 2 ** (number - 1));
  }

  private path(number: number, kind: SegmentKind): string {
    return join(this.settings.dir, segmentName(number, kind));
  }
}
