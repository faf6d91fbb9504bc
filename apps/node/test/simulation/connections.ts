import { Duplex } from 'node:stream';
import type { Lane, LinkConditions } from '@quorate/raft-sim/parts';
import { enter, type Host } from './virtual-globals.js';

export interface HttpRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: Record<string, string>;
  readonly body: string | Uint8Array | null;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: Record<string, string>;
  /** Missing if the body follows as bytes, until the connection closes. */
  readonly body?: string | Uint8Array | null;
}

/** HTTP travels as objects, because parsing it would take most of the time of a run. */
type Message = HttpRequest | HttpResponse | Buffer;

/** One end of a TCP connection. Messages keep their order, and wait while their link is blocked. */
export class End {
  onMessage: (message: Message) => void = () => undefined;
  onClose: () => void = () => undefined;
  isOpen = true;
  /** Set if a firewall drops all that this end sends. */
  isSilenced = false;
  peer!: End;
  readonly #lane: Lane = { busyUntil: 0 };
  /** null closes the connection. */
  readonly #inFlight: (Message | null)[] = [];

  constructor(
    readonly host: Host,
    private readonly links: LinkConditions,
  ) {}

  send(message: Message): void {
    if (this.isOpen) this.#transmit(message);
  }

  close(): void {
    if (this.isOpen) this.#transmit(null);
    this.isOpen = false;
  }

  /** Closes this end as if its peer had sent a reset. */
  reset(): void {
    this.#receive(null);
  }

  #transmit(message: Message | null): void {
    if (this.isSilenced) return;
    this.#inFlight.push(message);
    this.links.travel(this.host.id, this.peer.host.id, this.#lane, () =>
      this.peer.#receive(this.#inFlight.shift() ?? null),
    );
  }

  #receive(message: Message | null): void {
    // The kernel resets a connection that it does not know.
    if (!this.isOpen && message !== null) return this.#transmit(null);
    enter(this.host, () => {
      if (!this.isOpen) return;
      if (message !== null) return this.onMessage(message);
      this.isOpen = false;
      this.onClose();
    });
  }
}

export interface Listener {
  readonly host: Host;
  accept(end: End): void;
}

/** The connections between applications and nodes. */
export class Connections {
  /** By node id. */
  readonly listeners = new Map<string, Listener>();
  #accepted: End[] = [];

  constructor(private readonly links: LinkConditions) {}

  /** Calls `connected` after a round trip, with null if nothing listens. The kernel of a paused node still accepts. */
  connect(client: Host, node: string, connected: (end: End | null) => void): void {
    const { links } = this;
    links.travel(client.id, node, { busyUntil: 0 }, () => {
      const listener = this.listeners.get(node);
      const own = listener === undefined ? null : this.#pair(client, listener);
      // A crash may close the connection before the client has a listener for that.
      const report = () => connected(own?.isOpen ? own : null);
      links.travel(node, client.id, { busyUntil: 0 }, () => enter(client, report));
    });
  }

  /** The node's ends of its open connections. */
  openAt(node: string): End[] {
    this.#accepted = this.#accepted.filter(({ isOpen }) => isOpen);
    return this.#accepted.filter(({ host }) => host.id === node);
  }

  #pair(client: Host, listener: Listener): End {
    const own = new End(client, this.links);
    own.peer = new End(listener.host, this.links);
    own.peer.peer = own;
    this.#accepted.push(own.peer);
    listener.accept(own.peer);
    return own;
  }
}

/** An end after a WebSocket upgrade, with the members of a `net.Socket` that the client, `ws` and the gateway use. */
export class UpgradedSocket extends Duplex {
  #idleTimer: NodeJS.Timeout | undefined;

  constructor(private readonly connection: End) {
    super({ allowHalfOpen: false, read: () => undefined });
    connection.onMessage = (bytes) => {
      this.#idleTimer?.refresh();
      this.push(bytes);
    };
    connection.onClose = () => this.push(null);
  }

  setTimeout(ms: number, onTimeout?: () => void): void {
    clearTimeout(this.#idleTimer);
    this.#idleTimer = ms > 0 ? setTimeout(() => this.emit('timeout'), ms) : undefined;
    if (onTimeout !== undefined) this.once('timeout', onTimeout);
  }

  /** The simulation does not model the exit of a process. */
  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  override _write(bytes: Buffer, _encoding: string, done: () => void): void {
    this.#idleTimer?.refresh();
    this.connection.send(Buffer.from(bytes));
    done();
  }

  override _final(done: () => void): void {
    // The other end closes in turn, unless the connection is silent.
    this.connection.close();
    this.push(null);
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.setTimeout(0);
    this.connection.close();
    done(error);
  }
}
