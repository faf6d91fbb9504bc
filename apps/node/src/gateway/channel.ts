import type { Socket } from 'node:net';
import {
  type ChannelAnswer,
  ChannelRequest,
  maxChannelAgeMs,
  maxChannelRequestBytes,
} from '@quorate/contract';
import { inTurn } from '@quorate/embed/internals';
import { errorBody } from '@quorate/http';
import { type NodeBudget, RequestMemory, TINY_REQUEST_BYTES } from '@quorate/services';
import type { WebSocket } from 'ws';
import { TEXT_COPIES } from '../http/bodies.js';
import type { ConnectionLimit } from '../http/connection-limit.js';
import { Connection } from '../http/connection.js';
import { whileOthersAreRefused } from '../http/request-memory.js';

/** Reserved per channel, besides its connection. It includes a read buffer of `SMALL_READ_BYTES`. */
const CHANNEL_BYTES = 8 * 1024;
const SMALL_READ_BYTES = 2 * 1024;
/** Reserved while a message is incomplete: that message, and the socket read buffer in which it starts. */
const INCOMPLETE_BYTES = 2 * maxChannelRequestBytes;
/** Reserved per request. Over HTTP, the connection's reservation covers this overhead. */
const REQUEST_BYTES = TINY_REQUEST_BYTES + 4096;
/** Limits the pings and pongs between two messages. A message fragment retains its whole read buffer, including these frames. */
const MAX_CONTROL_BYTES = 16 * 1024;
/** The close code for an endpoint that goes away (RFC 6455, section 7.4.1). */
const GOING_AWAY = 1001;
const SILENCE_MS = 60_000;

/**
 * On this error, every client abandons its channel and retries the call. If the node closed the channel instead, a request
 * in flight would have an unknown outcome.
 */
const tooOld = {
  status: 429,
  json: errorBody(
    'overloaded',
    'This channel is too old. Nothing was changed. Send the request again over HTTP, or on a new channel.',
    { retryable: true },
  ),
};

type Answerer = (
  request: ChannelRequest,
  memory: RequestMemory,
) => ChannelAnswer | Promise<ChannelAnswer>;

/** One client's channel. Reserves its memory from the budget, and declines a request that does not fit. */
export class Channel {
  readonly address: string;
  readonly openedAt = performance.now();
  #openRequests = 0;
  #controlBytes = 0;
  /** Bytes that were read, and belong to no complete message. After a fragmented message, it stays too high. */
  #incompleteBytes = 0;
  /** The latest push, while the client is too slow to get it. */
  #unsentPush: ChannelAnswer | null = null;
  /** The payload of the latest ping, until its pong has left the process. */
  #latestPing: Uint8Array | null = null;
  /** Set during backpressure: no request is read until the client has read the pending responses. */
  #slowReader: NodeJS.Timeout | null = null;

  constructor(
    private readonly socket: WebSocket,
    private readonly tcp: Socket,
    private readonly budget: NodeBudget,
    private readonly connections: ConnectionLimit,
    private readonly answer: Answerer,
  ) {
    this.address = tcp.remoteAddress ?? 'unknown';
    const memory = budget.channels.reserve(CHANNEL_BYTES);
    const readMemory = budget.streams.reserve(0);
    Connection.of(tcp).upgrade(() => this.close());
    if (memory === null) this.close();
    socket.on('message', (bytes: Buffer) => void this.#receive(bytes).catch(() => this.close()));
    socket.on('ping', (content) => this.#receivePing(content));
    socket.on('pong', (content) => this.#countControlFrame(content));
    socket.on('error', () => this.close());
    tcp.setTimeout(SILENCE_MS, () => this.close());
    // This runs after `ws` has emitted the complete messages of the same piece.
    tcp.on('data', (piece: Buffer) => {
      if (!readMemory?.resize(this.#bytesKeptAfter(piece))) this.close();
    });
    tcp.on('drain', () => this.#resume());
    tcp.once('close', () => {
      memory?.release();
      readMemory?.release();
      this.#resume();
    });
  }

  get isClosed(): boolean {
    return this.socket.readyState !== this.socket.OPEN;
  }

  close(): void {
    closeChannel(this.socket);
  }

  /** Sends a message that no request has asked for. A slow client gets only the latest. */
  push(message: ChannelAnswer): void {
    this.#unsentPush = this.#slowReader === null ? null : message;
    if (this.#unsentPush === null) this.#write(JSON.stringify(message));
  }

  /** `ws` retains the latest read buffer even after a complete message. */
  #bytesKeptAfter(piece: Buffer): number {
    this.#incompleteBytes += piece.length;
    if (this.#incompleteBytes > 0) return INCOMPLETE_BYTES;
    return Math.max(0, piece.length - SMALL_READ_BYTES);
  }

  /** Rejects if the message is not a request. */
  async #receive(bytes: Buffer): Promise<void> {
    this.#controlBytes = 0;
    this.#incompleteBytes -= frameBytes(bytes);
    const parse = () => ChannelRequest.parse(JSON.parse(bytes.toString()));
    if (performance.now() - this.openedAt >= maxChannelAgeMs) {
      this.#write(JSON.stringify({ id: parse().id, ...tooOld }));
      return;
    }
    const place = this.budget.channelRequests.reserve(REQUEST_BYTES);
    const memory = new RequestMemory(this.budget);
    // Without an open request, the channel is an idle connection, which a new client may replace.
    this.#openRequests++;
    try {
      const hasRoom =
        place !== null &&
        memory.resize(TEXT_COPIES * bytes.length) &&
        this.connections.hold(this.tcp);
      if (!hasRoom) {
        this.#write(JSON.stringify({ id: parse().id }));
        return;
      }
      const answer = await this.answer(await inTurn(parse), memory);
      await new Promise((sent) => void inTurn(() => this.#send(answer, memory, sent)));
    } finally {
      place?.release();
      memory.release();
      if (--this.#openRequests === 0) this.connections.release(this.tcp);
    }
  }

  #countControlFrame(content: Buffer): void {
    this.#incompleteBytes -= frameBytes(content);
    this.#controlBytes += frameBytes(content);
    if (this.#controlBytes > MAX_CONTROL_BYTES) this.close();
  }

  /** Of the pings that arrive while a pong waits, only the latest is answered (RFC 6455, section 5.5.3). */
  #receivePing(content: Buffer): void {
    this.#countControlFrame(content);
    const isPongWaiting = this.#latestPing !== null;
    // Copied, because a slice would retain the whole read buffer.
    this.#latestPing = new Uint8Array(content);
    if (!isPongWaiting) this.#sendPong();
  }

  #sendPong(): void {
    const content = this.#latestPing;
    this.socket.pong(content, false, () => {
      if (this.#latestPing === content) this.#latestPing = null;
      else this.#sendPong();
    });
  }

  #send(answer: ChannelAnswer, memory: RequestMemory, sent: (error: unknown) => void): void {
    const text = this.isClosed ? '' : JSON.stringify(answer);
    // The client retries a request whose response is lost.
    if (!memory.resize(Buffer.byteLength(text))) this.close();
    this.#write(text, sent);
  }

  #write(text: string, sent?: (error: unknown) => void): void {
    this.socket.send(text, sent);
    if (!this.tcp.writableNeedDrain) return;
    this.socket.pause();
    this.#slowReader ??= whileOthersAreRefused(this.budget, () => this.close());
  }

  #resume(): void {
    if (this.#slowReader === null) return;
    clearInterval(this.#slowReader);
    this.#slowReader = null;
    this.socket.resume();
    if (this.#unsentPush !== null) this.push(this.#unsentPush);
  }
}

/** Sends a Close frame, and does not wait for the client's, because a silent client would keep its connection and memory. */
export function closeChannel(socket: WebSocket): void {
  socket.close(GOING_AWAY);
  socket.terminate();
}

/** The least size of a client's frame with this payload (RFC 6455, section 5.2). */
function frameBytes({ length }: Buffer): number {
  return length + (length < 126 ? 6 : 8);
}
