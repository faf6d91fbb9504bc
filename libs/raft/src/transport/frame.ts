import { crc32 } from '../platform.js';
import { MalformedMessageError } from '../codec/malformed.js';
import { messageBytes, readMessage, writeMessage } from '../codec/message.js';
import { Reader } from '../codec/reader.js';
import type { Message } from '../core/message.js';

/**
 * A frame: payload length (u32), crc32 of the payload (u32), payload. Little-endian. An empty frame is a
 * keep-alive.
 */
const HEADER_BYTES = 8;

/** Comes before a message with a trace id (u48). No message type has this tag. */
const TRACED = 0xff;
const TRACE_BYTES = 7;

/** A message with its trace id, if its sender traces messages. */
export interface TracedMessage {
  readonly message: Message;
  readonly traceId: number | undefined;
}

export const emptyFrame = frameOf(Buffer.alloc(0));

export function frameOf(payload: Uint8Array): Buffer {
  const frame = Buffer.allocUnsafe(HEADER_BYTES + payload.length);
  frame.set(payload, HEADER_BYTES);
  return seal(frame);
}

export function messageFrame(message: Message, traceId?: number): Buffer {
  const start = traceId === undefined ? HEADER_BYTES : HEADER_BYTES + TRACE_BYTES;
  const frame = Buffer.allocUnsafe(start + messageBytes(message));
  if (traceId !== undefined) {
    frame.writeUInt8(TRACED, HEADER_BYTES);
    frame.writeUIntLE(traceId, HEADER_BYTES + 1, 6);
  }
  writeMessage(frame, start, message);
  return seal(frame);
}

/** @throws MalformedMessageError */
export function readMessageFrame(payload: Buffer): TracedMessage {
  if (payload[0] !== TRACED) return { message: readMessage(payload), traceId: undefined };
  const traceId = new Reader(payload.subarray(1)).u48();
  return { message: readMessage(payload.subarray(TRACE_BYTES)), traceId };
}

function seal(frame: Buffer): Buffer {
  frame.writeUInt32LE(frame.length - HEADER_BYTES, 0);
  frame.writeUInt32LE(crc32(frame.subarray(HEADER_BYTES)), 4);
  return frame;
}

/** How much larger than the received part the buffer of a partial frame may be. */
const GROWTH = 8;

/**
 * Splits a stream of chunks into the payloads of its frames. A payload within one chunk is a view of that
 * chunk. A frame that spans several chunks is copied into a buffer, which grows with the received bytes and
 * not with the length that the header claims.
 */
export class FrameParser {
  private chunk: Buffer = Buffer.alloc(0);
  /** Offset of the first unread byte of `chunk`. */
  private offset = 0;
  /** A frame that began in an earlier chunk; its first `collected` bytes have been received. */
  private partial: Buffer = Buffer.alloc(0);
  private collected = 0;

  /** @param maxPayloadBytes may be changed between two frames */
  constructor(public maxPayloadBytes: number) {}

  /** Whether a frame has been received only in part. */
  get isWithinFrame(): boolean {
    return this.collected > 0;
  }

  /** Adds the next bytes of the stream. Call it only after `next` has returned null. */
  push(chunk: Buffer): void {
    this.chunk = chunk;
    this.offset = 0;
  }

  /**
   * @returns the payload of the next frame; null if it is not complete yet
   * @throws MalformedMessageError
   */
  next(): Buffer | null {
    return this.collected === 0 ? this.nextInChunk() : this.nextAcrossChunks();
  }

  private nextInChunk(): Buffer | null {
    const left = this.chunk.length - this.offset;
    if (left === 0) return null;
    if (left < HEADER_BYTES) return this.nextAcrossChunks();
    const frameBytes = this.frameBytes(this.chunk, this.offset);
    if (left < frameBytes) return this.nextAcrossChunks();
    const frame = this.chunk.subarray(this.offset, this.offset + frameBytes);
    this.offset += frameBytes;
    return payloadOf(frame);
  }

  private nextAcrossChunks(): Buffer | null {
    if (!this.collect(HEADER_BYTES)) return null;
    const frameBytes = this.frameBytes(this.partial, 0);
    if (!this.collect(frameBytes)) return null;
    const frame = this.partial.subarray(0, frameBytes);
    this.partial = Buffer.alloc(0);
    this.collected = 0;
    return payloadOf(frame);
  }

  /**
   * Copies bytes from the chunk until `wanted` bytes are collected.
   * @returns false if the chunk had too few
   */
  private collect(wanted: number): boolean {
    if (this.collected >= wanted) return true;
    const taken = Math.min(wanted - this.collected, this.chunk.length - this.offset);
    const total = this.collected + taken;
    if (total > this.partial.length) {
      const grown = Buffer.allocUnsafe(Math.min(wanted, GROWTH * total));
      this.partial.copy(grown, 0, 0, this.collected);
      this.partial = grown;
    }
    this.chunk.copy(this.partial, this.collected, this.offset, this.offset + taken);
    this.collected = total;
    this.offset += taken;
    return total === wanted;
  }

  private frameBytes(buffer: Buffer, offset: number): number {
    const payloadBytes = buffer.readUInt32LE(offset);
    if (payloadBytes > this.maxPayloadBytes) {
      throw new MalformedMessageError(
        `a frame of ${payloadBytes} bytes exceeds the limit of ${this.maxPayloadBytes}`,
      );
    }
    return HEADER_BYTES + payloadBytes;
  }
}

function payloadOf(frame: Buffer): Buffer {
  const payload = frame.subarray(HEADER_BYTES);
  if (crc32(payload) !== frame.readUInt32LE(4)) {
    throw new MalformedMessageError('the checksum of a frame is wrong');
  }
  return payload;
}
