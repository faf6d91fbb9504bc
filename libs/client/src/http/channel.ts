import {
  ChannelAnswer,
  channelPath,
  type ChannelRequest,
  maxChannelRequestBytes,
} from '@quorate/contract';
import { onAbort } from '../routing/on-abort.js';
import type { Tokens } from './tokens.js';
import {
  type Dispatcher,
  frameOf,
  MessageReader,
  opcodes,
  type Socket,
  upgrade,
} from './web-socket.js';

/** A program that makes only a call or two would gain nothing from a channel. */
const answersBeforeOpening = 4;
const openingMs = 2000;
/** The pause after a failed opening, for example at an older node or behind a proxy without WebSockets. */
const retryMs = 30_000;
/** Below the 60 s after which a node or nginx closes a silent connection. */
const idleMs = 30_000;

/** Decides whether requests to one node travel on a channel. No request ever waits for one to open. */
export class Channels {
  #present: { channel: Channel; dispatcher: Dispatcher; token: string } | null = null;
  #answers = 0;
  #nextOpeningAt = -Infinity;

  constructor(
    private readonly url: string,
    private readonly tokens: Tokens,
  ) {}

  /** null if requests have to use `fetch`. */
  get open(): Channel | null {
    const present = this.#present;
    if (present === null) return null;
    const { channel, dispatcher, token } = present;
    const isSame = token === this.tokens.current && dispatcher === plainDispatcher();
    if (isSame && !channel.isEnding) return channel;
    this.end();
    return null;
  }

  /** Call this when `fetch` has brought an answer that a channel could have brought. */
  answeredByFetch(): void {
    if (this.#present !== null || ++this.#answers < answersBeforeOpening) return;
    if (performance.now() >= this.#nextOpeningAt) void this.#connect();
  }

  /** Requests that are under way still get their answers. Later ones use `fetch`, until a new channel is open. */
  end(): void {
    this.#present?.channel.end();
    this.#present = null;
    this.#answers = 0;
  }

  async #connect(): Promise<void> {
    const [dispatcher, token] = [plainDispatcher(), this.tokens.current];
    if (dispatcher === null || token === null) return;
    this.#nextOpeningAt = Infinity;
    try {
      const signal = AbortSignal.timeout(openingMs);
      const channel = new Channel(await upgrade(dispatcher, this.url + channelPath, token, signal));
      // A node declines this. A proxy may accept the upgrade, and then pass nothing on.
      await channel.send({ method: 'GET', path: '/', query: '' }, signal);
      this.#present = { channel, dispatcher, token };
      this.#nextOpeningAt = -Infinity;
    } catch {
      this.#nextOpeningAt = performance.now() + retryMs;
    }
  }
}

/** One open WebSocket to a node. It keeps the process running only while a request waits. */
export class Channel {
  /** Takes no more requests. */
  isEnding = false;
  readonly #waiting = new Map<number, (answer: ChannelAnswer | Error) => void>();
  #lastId = 0;

  constructor(private readonly socket: Socket) {
    const reader = new MessageReader((opcode, content) => this.#receive(opcode, content));
    socket.on('data', (piece) => {
      try {
        reader.add(piece);
      } catch {
        this.#fail(new Error('its WebSocket has sent a message that no node sends'));
      }
    });
    socket.on('error', (error) => this.#fail(error));
    socket.on('end', () => this.#fail(new Error('other side closed')));
    socket.on('close', () => this.#fail(new Error('other side closed')));
    socket.on('timeout', () => this.end());
    socket.setTimeout(idleMs);
    socket.unref();
  }

  /** Resolves without a status if the request has to go over HTTP. After a rejection, it may have been applied. */
  send(request: Omit<ChannelRequest, 'id'>, signal: AbortSignal): Promise<ChannelAnswer> {
    const id = ++this.#lastId;
    const content = Buffer.from(JSON.stringify({ id, ...request }));
    if (content.length >= maxChannelRequestBytes || signal.aborted) return Promise.resolve({ id });
    return new Promise((resolve, reject) => {
      // The connection may have become silent, so the next attempt must not use it.
      const stopListening = onAbort(signal, () => {
        this.end();
        this.#settle(id, new Error(String(signal.reason)));
      });
      this.#waiting.set(id, (answer) => {
        stopListening();
        if (answer instanceof Error) reject(answer);
        else resolve(answer);
      });
      this.socket.ref();
      this.socket.write(frameOf(opcodes.text, content));
    });
  }

  /** Closes the connection as soon as no request waits. */
  end(): void {
    this.isEnding = true;
    if (this.#waiting.size === 0) this.socket.destroy();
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
  }
}

/** Node.js sets them when it loads `fetch`, and `setGlobalDispatcher` replaces them. */
const dispatcherOne = Symbol.for('undici.globalDispatcher.1');
const dispatcherTwo = Symbol.for('undici.globalDispatcher.2');
const globals: typeof globalThis & { [dispatcherOne]?: Dispatcher; [dispatcherTwo]?: object } =
  globalThis;
let lastSeen: { readonly fetch: unknown; readonly isOfNode: boolean } | undefined;

/**
 * The dispatcher of `fetch`, if it does nothing but connect. null if something wants to see each request: another
 * runtime, a mock, a tracer, a proxy or an interceptor.
 */
function plainDispatcher(): Dispatcher | null {
  if (lastSeen?.fetch !== fetch) {
    lastSeen = { fetch, isOfNode: Function.prototype.toString.call(fetch).includes('deps/undici') };
  }
  const dispatcher = globals[dispatcherOne];
  if (!lastSeen.isOfNode || dispatcher === undefined) return null;
  // A newer undici offers version 1 through a wrapper.
  const isWrapper = dispatcher.constructor.name === 'Dispatcher1Wrapper';
  const agent = (isWrapper ? globals[dispatcherTwo] : null) ?? dispatcher;
  const { name, prototype } = agent.constructor as { name: string; prototype: object };
  const isPlain = Reflect.get(agent, 'dispatch') === Reflect.get(prototype, 'dispatch');
  return name === 'Agent' && isPlain ? dispatcher : null;
}
