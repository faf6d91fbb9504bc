import {
  ChannelAnswer,
  channelPath,
  type ChannelRequest,
  maxChannelAgeMs,
  maxChannelRequestBytes,
} from '@quorate/contract';
import { isError } from '../error.js';
import { onAbort } from '../time/on-abort.js';
import { channelDispatcher, type Dispatcher } from './dispatcher.js';
import type { Tokens } from './tokens.js';
import { frameOf, MessageReader, opcodes, type Socket, upgrade } from './web-socket.js';

const openingMs = 2000;
/** The pause after an opening that has led to no usable channel, for example behind a proxy without WebSockets. */
const retryMs = 30_000;
/** At this age, a channel's successor is opened. */
const replaceMs = maxChannelAgeMs - 15_000;
/** At this age, a channel ends even without a successor, so that its last request reaches the node in time. */
const endMs = maxChannelAgeMs - 5000;
/** A channel that is silent for this time, while its node answers over HTTP, is lost. */
const silentMs = 1000;
/** A node declines this request at once. */
const ping = { method: 'GET', path: '/', query: '' };
/** Below the 60 s after which a node or nginx closes a silent connection. */
const idleMs = 30_000;
/** How long the node may take to confirm a Close frame. */
const closingMs = 1000;
/** The status 1000 of a Close frame. */
const normalClosure = Uint8Array.of(0x03, 0xe8);

/** Decides whether requests to one node travel on a channel. No request ever waits for one to open. */
export class Channels {
  #present: { channel: Channel; dispatcher: Dispatcher; token: string } | null = null;
  #nextOpeningAt = -Infinity;
  #isClosed = false;

  constructor(
    private readonly url: string,
    private readonly tokens: Tokens,
  ) {}

  /** null if requests have to use `fetch`. */
  get open(): Channel | null {
    const present = this.#present;
    if (present === null) return null;
    const { channel, dispatcher, token } = present;
    const isSame = token === this.tokens.current && dispatcher === channelDispatcher();
    const ageMs = performance.now() - channel.openedAt;
    if (!isSame || channel.isEnding || ageMs >= endMs) this.end();
    else if (ageMs >= replaceMs) this.#connectIfDue();
    return channel.isUsable ? channel : null;
  }

  /** Call this when the node has reported its status over HTTP. */
  probed(): void {
    const channel = this.#present?.channel;
    // The pings would keep a channel open that no call uses.
    if (performance.now() - (channel?.openedAt ?? Infinity) >= endMs) this.end();
    else channel?.checkSilence();
  }

  /** Call this when a probe has failed, because the same fault may have silenced the channel. */
  probeFailed(): void {
    this.#present?.channel.ping();
  }

  /** Call this when `fetch` has brought an answer that a channel could have brought. */
  answeredByFetch(): void {
    if (!this.#isClosed && this.#present === null) this.#connectIfDue();
  }

  /** Requests that are under way still get their answers. Later ones use `fetch`, until a new channel is open. */
  end(): void {
    this.#present?.channel.end();
    this.#present = null;
  }

  close(): void {
    this.#isClosed = true;
    this.end();
  }

  #connectIfDue(): void {
    if (performance.now() >= this.#nextOpeningAt) this.#connect().catch(() => undefined);
  }

  /** The present channel serves until the new channel has answered. */
  async #connect(): Promise<void> {
    const [dispatcher, token] = [channelDispatcher(), this.tokens.current];
    if (dispatcher === null || token === null) return;
    this.#nextOpeningAt = performance.now() + retryMs;
    const signal = AbortSignal.timeout(openingMs);
    const channel = new Channel(await upgrade(dispatcher, this.url + channelPath, token, signal));
    try {
      // A proxy may accept the upgrade, and then pass nothing on.
      await channel.send(ping, signal);
    } catch {
      channel.end();
      return;
    }
    this.end();
    this.#present = { channel, dispatcher, token };
    this.#nextOpeningAt = -Infinity;
    if (this.#isClosed) this.end();
  }
}

/** One open WebSocket to a node. It keeps the process running only while a request waits. */
export class Channel {
  readonly openedAt = performance.now();
  /** Takes no more requests. */
  isEnding = false;
  readonly #waiting = new Map<number, (answer: ChannelAnswer | Error) => void>();
  #lastId = 0;
  /** When a ping was sent; null if anything has arrived since. */
  #pingedAt: number | null = null;
  /** Whether anything has arrived since the last check. */
  #hasReceived = false;
  #hasSentClose = false;

  constructor(private readonly socket: Socket) {
    const reader = new MessageReader((opcode, content) => this.#receive(opcode, content));
    socket.on('data', (piece) => {
      this.#pingedAt = null;
      this.#hasReceived = true;
      try {
        reader.add(piece);
      } catch {
        this.#fail(new Error('its WebSocket has sent a message that no node sends'));
      }
    });
    socket.on('error', (error) => this.#fail(error));
    socket.on('end', () => this.#fail(new Error('other side closed')));
    socket.on('close', () => this.#fail(new Error('other side closed')));
    socket.on('timeout', () => (this.#hasSentClose ? socket.destroy() : this.end()));
    socket.setTimeout(idleMs);
    socket.unref();
  }

  get isUsable(): boolean {
    return !this.isEnding && this.#pingedAt === null;
  }

  /** A firewall may forget one connection, while others still work. */
  checkSilence(): void {
    if (!this.#hasReceived) this.ping();
    this.#hasReceived = false;
    if (performance.now() - (this.#pingedAt ?? Infinity) < silentMs) return;
    this.#fail(new Error('its channel is silent'));
  }

  /** Resolves without a status if the request has to go over HTTP. After a rejection, it may have been applied. */
  send(request: Omit<ChannelRequest, 'id'>, signal: AbortSignal): Promise<ChannelAnswer> {
    const id = ++this.#lastId;
    const content = Buffer.from(JSON.stringify({ id, ...request }));
    if (content.length >= maxChannelRequestBytes || signal.aborted) return Promise.resolve({ id });
    return new Promise((resolve, reject) => {
      // The connection may have become silent, so the next attempt must not rely on it.
      const stopListening = onAbort(signal, () => {
        this.ping();
        this.#settle(id, new Error(String(signal.reason)));
      });
      this.#waiting.set(id, (answer) => {
        stopListening();
        if (isError(answer)) reject(answer);
        else resolve(answer);
      });
      this.socket.ref();
      this.socket.write(frameOf(opcodes.text, content));
    });
  }

  /** Closes the connection as soon as no request waits. */
  end(): void {
    this.isEnding = true;
    if (this.#waiting.size > 0 || this.#hasSentClose) return;
    this.#hasSentClose = true;
    this.socket.end(frameOf(opcodes.close, normalClosure));
    this.socket.setTimeout(closingMs);
    this.socket.unref();
  }

  /** Requests avoid the channel until it responds. */
  ping(): void {
    if (!this.isUsable) return;
    this.#pingedAt = performance.now();
    this.socket.write(frameOf(opcodes.text, Buffer.from(JSON.stringify({ id: 0, ...ping }))));
  }

  #receive(opcode: number, content: Buffer): void {
    if (opcode === opcodes.text) {
      const answer = ChannelAnswer.parse(JSON.parse(content.toString()));
      this.#settle(answer.id, answer);
    } else if (opcode === opcodes.ping) this.socket.write(frameOf(opcodes.pong, content));
    else if (opcode === opcodes.close) this.#fail(new Error('other side closed'));
  }

  #settle(id: number, answer: ChannelAnswer | Error): void {
    this.#waiting.get(id)?.(answer);
    this.#waiting.delete(id);
    if (this.isEnding) this.end();
    else if (this.#waiting.size === 0) this.socket.unref();
  }

  #fail(error: Error): void {
    this.end();
    for (const id of this.#waiting.keys()) this.#settle(id, error);
    this.socket.destroy();
  }
}
