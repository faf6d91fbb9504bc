import type { Limits } from './options.js';
import type { SnapshotInfo } from './snapshot.js';
import type { SnapshotTransfer } from './status.js';

/**
 * Maximum of the timeout, as a multiple of the first one. Limits the delay after a long failure of the follower's disk.
 */
const maxTimeoutFactor = 8;

/**
 * The transfer of a snapshot to one follower. It starts with one chunk in flight, because the follower may have a part
 * already. Each acknowledgement allows one more, within the limits of append requests.
 *
 * The unacknowledged chunks are sent again when the follower reports a gap, or when it responds to heartbeats but
 * acknowledges nothing within a timeout. The timeout is doubled each time, because the connection may just be slow.
 */
export class OutgoingSnapshot {
  /** The follower has stored all bytes before this offset. */
  offset = 0;
  /** Offset of the next chunk to send. */
  next = 0;
  /** The end of each unacknowledged chunk, oldest first. */
  private inflight: number[] = [];
  /** Number of chunks that may be in flight. */
  private window = 1;
  /** Lowered by each gap, because the follower or the link may drop chunks that arrive too fast. */
  private maxWindow = Infinity;
  /** The end offset of the chunks that were sent before a retransmission. Late responses to them look like gaps. */
  private repeatsUpTo = 0;
  private read: 'none' | 'running' | 'failed' = 'none';
  private timeoutMs: number;
  private waitsSince = 0;

  constructor(
    readonly snapshot: SnapshotInfo,
    private readonly firstTimeoutMs: number,
  ) {
    this.timeoutMs = firstTimeoutMs;
  }

  get status(): SnapshotTransfer {
    const { index, bytes } = this.snapshot;
    return { index, receivedBytes: this.offset, bytes };
  }

  /** Whether the chunk at `next` must be read from the store now. */
  needsChunk({ maxInflight, maxInflightBytes }: Limits): boolean {
    if (this.read !== 'none' || this.next >= this.snapshot.bytes) return false;
    const hasRoom = this.inflight.length < Math.min(this.window, maxInflight);
    return hasRoom && this.next - this.offset < maxInflightBytes;
  }

  reading(): void {
    this.read = 'running';
  }

  /** The store has returned a chunk. Returns whether it is still the next one, and must be sent. */
  chunkRead(offset: number, bytes: number, now: number): boolean {
    this.read = 'none';
    if (offset !== this.next) return false;
    if (this.inflight.length === 0) this.waitsSince = now;
    this.next += bytes;
    this.inflight.push(this.next);
    return true;
  }

  /** The chunk is read again after the timeout. */
  readFailed(now: number): void {
    this.read = 'failed';
    this.waitsSince = now;
  }

  /** The follower has stored this many bytes. It may be fewer than before if it has lost some. */
  received(bytes: number, now: number): void {
    if (bytes === this.offset) return this.gapReported();
    const hasLost = bytes < this.offset;
    this.offset = bytes;
    this.waitsSince = now;
    this.timeoutMs = this.firstTimeoutMs;
    if (hasLost) return this.startAgain();
    this.next = Math.max(this.next, bytes);
    this.inflight = this.inflight.filter((end) => end > bytes);
    if (bytes > this.repeatsUpTo) this.window = Math.min(this.window + 1, this.maxWindow);
  }

  heartbeatAnswered(now: number): void {
    const waits = this.inflight.length > 0 || this.read === 'failed';
    if (!waits || now - this.waitsSince < this.timeoutMs) return;
    this.timeoutMs = Math.min(this.timeoutMs * 2, maxTimeoutFactor * this.firstTimeoutMs);
    this.repeat();
  }

  /** The chunks in flight are lost, and the result of a running read belongs to the previous session. */
  reconnected(): void {
    this.read = 'none';
    this.startAgain();
  }

  private startAgain(): void {
    this.repeat();
    this.repeatsUpTo = 0;
  }

  /** A single chunk cannot leave a gap, so then the response is late or a duplicate. */
  private gapReported(): void {
    if (this.inflight.length <= 1) return;
    this.maxWindow = Math.floor(this.inflight.length / 2);
    this.repeat();
  }

  private repeat(): void {
    this.repeatsUpTo = Math.max(this.repeatsUpTo, this.next);
    this.next = this.offset;
    this.inflight = [];
    this.window = 1;
    if (this.read === 'failed') this.read = 'none';
  }
}
