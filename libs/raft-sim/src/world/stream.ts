import { FrameParser, readMessageFrame, type TracedMessage } from '@quorate/raft/internals';
import type { Lane } from './link-conditions.js';

const maxPayloadBytes = 4 * 1024 * 1024;

/** One direction of a connection. The product's own parser reads the bytes that have arrived. */
export class Stream {
  readonly lane: Lane = { busyUntil: 0 };
  /** Whether corrupted bytes have arrived. */
  isCorrupted = false;
  private readonly parser = new FrameParser(maxPayloadBytes);
  private waiting: Buffer = Buffer.alloc(0);
  /** One for each frame that has arrived and was not taken yet. */
  private readonly traceIds: (number | undefined)[] = [];

  get waitingBytes(): number {
    return this.waiting.length;
  }

  /** @param traceId not in the frame, because a run must be the same whether it is watched or not */
  arrived(frame: Buffer, traceId?: number): void {
    this.traceIds.push(traceId);
    this.waiting = this.waiting.length === 0 ? frame : Buffer.concat([this.waiting, frame]);
  }

  /**
   * Parses all bytes except the last `left` bytes.
   * @returns the complete messages
   * @throws MalformedMessageError
   */
  *take(left: number): Generator<TracedMessage> {
    const chunk = this.waiting.subarray(0, this.waiting.length - left);
    this.waiting = this.waiting.subarray(chunk.length);
    this.parser.push(chunk);
    for (let payload = this.parser.next(); payload !== null; payload = this.parser.next()) {
      yield { ...readMessageFrame(payload), traceId: this.traceIds.shift() };
    }
  }
}
