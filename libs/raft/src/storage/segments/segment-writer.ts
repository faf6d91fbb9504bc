import { join } from '../../platform.js';
import type { LogWrite } from '../../core/effects.js';
import type { LogIndex } from '../../core/entry.js';
import { StorageError } from '../../errors.js';
import { closeFailed } from '../files/close-failed.js';
import type { VolumeFile } from '../files/volume-files.js';
import { blankLog, summaryAfter } from '../log-summary.js';
import type { LogSummary } from '../log-summary.js';
import { storageFault } from '../storage-fault.js';
import { FrameEncoder, frameBytes } from './frame.js';
import { firstChangedBy, FrameIndex } from './frame-index.js';
import type { LiveSegments } from './live-segments.js';
import type { LogEnd, Replayed } from './replay.js';
import { endOfPage } from './sectors.js';
import { headerBytes, segmentName, type SegmentSettings } from './segment.js';
import { SegmentStarter } from './segment-starter.js';
import type { LogPosition, OpenSegment } from './segment-starter.js';
import { sliceBytes, zeros } from './spare.js';
import { maxInFlight, SyncedFile } from './synced-file.js';

/**
 * Appends frames to the log.
 *
 * A large frame is extended to the end of its last page, so that the next frame can be written at the same time.
 * The disk then has work while the next frame is encoded and while the acknowledgement of the last one is
 * processed. A frame counts as durable when it and all frames before it are on the disk.
 */
export class SegmentWriter {
  readonly live: LiveSegments;
  private readonly largeBytes: number;
  private readonly starter: SegmentStarter;
  private readonly encoder: FrameEncoder;
  /** null after a failure: the next frame starts a new segment. */
  private segment: OpenSegment | null;
  /** The state of the log after all appends, including those in flight. */
  private summary: LogSummary;
  /** Sequence number of the next frame. */
  private sequence: number;
  /** All frames before this one are durable. */
  private durableBefore: number;
  /** The latest append. null when it has ended. */
  private latest: Promise<void> | null = null;

  private constructor(
    { largeBytes, mark }: SegmentSettings,
    starter: SegmentStarter,
    segment: OpenSegment,
    { sequence, summary }: LogPosition,
  ) {
    this.largeBytes = largeBytes;
    this.starter = starter;
    this.live = starter.live;
    this.encoder = new FrameEncoder(mark, maxInFlight);
    this.segment = segment;
    this.sequence = sequence;
    this.durableBefore = sequence;
    this.summary = summary;
  }

  /** Creates the first segment of a new volume. */
  static async begin(settings: SegmentSettings): Promise<SegmentWriter> {
    const starter = new SegmentStarter(settings, [], new FrameIndex());
    const start = { sequence: 1, summary: blankLog };
    return new SegmentWriter(settings, starter, await starter.start(0, null, start), start);
  }

  /** Makes the end of a replayed log durable, and continues there. */
  static async resume(settings: SegmentSettings, replayed: Replayed): Promise<SegmentWriter> {
    const { image, headers, index, end } = replayed;
    const { position, sequence } = end;
    const { number, bytes } = end.segment;
    const path = join(settings.dir, segmentName(number, 'log'));
    const rewritten = await settings.files.open(path);
    try {
      await rewriteEnd(rewritten, end);
    } catch (error) {
      await closeFailed(rewritten);
      throw storageFault(`cannot make the end of ${path} durable`, error);
    }
    await rewritten.close();
    const starter = new SegmentStarter(settings, headers, index);
    const file = await SyncedFile.open(settings.files, path);
    const segment = { number, path, file, bytes, position };
    return new SegmentWriter(settings, starter, segment, { sequence, summary: image.summary });
  }

  /** The last index of the log, including writes in flight. */
  get lastIndex(): LogIndex {
    return this.summary.last.index;
  }

  /** Whether a batch with this many bytes of data should be written now, while others are in flight. */
  takesBeside(bytes: number): boolean {
    return bytes >= this.largeBytes && this.canWriteBeside();
  }

  /**
   * Writes the batch as one frame. Durable when it resolves.
   *
   * After a failed write, the segment is abandoned: the data may or may not be on the disk, and another sync
   * would not report it (Rebello et al., Can Applications Recover from fsync Failures?, ATC 2020). The next
   * batch starts a new segment, whose header makes the failed frame and all later ones of the old segment
   * invalid.
   * @param progressed called after each durable part of the write
   * @throws RangeError when the entries would leave a gap. Nothing is written then.
   */
  async append(
    batch: readonly LogWrite[],
    progressed: () => void = () => undefined,
  ): Promise<void> {
    const earlier = this.latest;
    if (earlier !== null && !this.canWriteBeside()) {
      throw new StorageError(
        'failed',
        'another write is in flight. Nothing was written. Wait until that write has ended.',
      );
    }
    this.starter.progressed = progressed;
    const ended = this.add(batch, earlier, progressed);
    this.latest = ended;
    try {
      await ended;
    } finally {
      if (this.latest === ended) this.latest = null;
    }
  }

  async close(): Promise<void> {
    const { segment } = this;
    this.segment = null;
    try {
      await this.starter.close();
    } finally {
      await segment?.file.close();
    }
  }

  private canWriteBeside(): boolean {
    const { segment } = this;
    if (segment === null || this.sequence - this.durableBefore >= maxInFlight) return false;
    return endOfPage(segment.position) === segment.position;
  }

  private async add(
    batch: readonly LogWrite[],
    earlier: Promise<void> | null,
    progressed: () => void,
  ): Promise<void> {
    const before = this.summary;
    const summary = summaryAfter(before, batch);
    const { commitIndex } = summary;
    const content = { batch, commit: commitIndex > before.commitIndex ? commitIndex : null };
    const minBytes = frameBytes(content);
    const segment = this.withRoom(minBytes) ?? (await this.nextSegment(minBytes, earlier));
    const { sequence } = this;
    const { position } = segment;
    const bytes = this.frameEnd(segment, minBytes) - position;
    const inFlight = sequence - this.durableBefore;
    const frame = this.encoder.encode(content, {
      segment: segment.number,
      bytes,
      sequence,
      inFlight,
    });
    segment.position += bytes;
    this.segment = segment;
    this.sequence += 1;
    this.summary = summary;
    try {
      await segment.file.write(frame, position, progressed);
    } catch (error) {
      // If an earlier frame failed too, this rejects with its error, and it has already restored the state.
      await earlier;
      this.segment = null;
      this.sequence = sequence;
      this.summary = before;
      await this.starter.abandon(segment, position === headerBytes);
      throw storageFault(`cannot write to ${segment.path}`, error);
    }
    await earlier;
    this.durableBefore = sequence + 1;
    const place = { segment: segment.number, position, sequence, bytes };
    this.live.index.add(place, firstChangedBy(batch), summary.last.index);
    if (segment.position > segment.bytes / 2) this.starter.prepare();
  }

  /** The open segment, if the frame fits into it. */
  private withRoom(frame: number): OpenSegment | null {
    const { segment } = this;
    return segment !== null && segment.position + frame <= segment.bytes ? segment : null;
  }

  /** Waits for all earlier frames, because the header of the new segment contains the state after them. */
  private async nextSegment(frame: number, earlier: Promise<void> | null): Promise<OpenSegment> {
    const { segment, sequence, summary } = this;
    this.segment = null;
    await earlier;
    return this.starter.start(frame, segment, { sequence, summary });
  }

  private frameEnd({ position, bytes }: OpenSegment, frame: number): number {
    const end = position + frame;
    return frame < this.largeBytes ? end : Math.min(endOfPage(end), bytes);
  }
}

/**
 * Writes the last frames again, and zeros after them, which removes torn frames. Reading the frames does not
 * prove that they are on the disk: after a failed sync, the system's cache may hold data that later syncs skip
 * until it is written again.
 */
async function rewriteEnd(file: VolumeFile, end: LogEnd): Promise<void> {
  const { position, lastFrames, segment } = end;
  await file.write(lastFrames, position - lastFrames.length);
  for (let at = position; at < segment.bytes; at += sliceBytes) {
    await file.write(zeros.subarray(0, Math.min(sliceBytes, segment.bytes - at)), at);
  }
  await file.datasync();
}
