import type { Namespace } from 'socket.io';
import {
  Adapter,
  type BroadcastOptions,
  type ClusterAdapterOptions,
  ClusterAdapterWithHeartbeat,
  type ClusterMessage,
  type ClusterResponse,
  MessageType,
  type Session,
} from 'socket.io-adapter';
import { isRecoverable, type Packet } from './history.js';
import type { SavedSession } from './messages.js';
import type { Receiver, Relay } from './relay.js';

/** socket.io makes ids of 20 characters. A browser can send any text. */
const maxPidLength = 64;

/** The adapter of one namespace. */
export class TopicAdapter extends ClusterAdapterWithHeartbeat implements Receiver {
  declare readonly nsp: Namespace;
  readonly #relay: Relay;
  #closing: Promise<void> | null = null;

  constructor(nsp: Namespace, relay: Relay, options: ClusterAdapterOptions) {
    super(nsp, options);
    this.#relay = relay;
    relay.add(nsp.name, this);
    super.init();
  }

  override init(): void {
    // The constructor has done it, because socket.io calls this only since version 4.8.2.
  }

  // oxlint-disable-next-line typescript/no-misused-promises -- socket.io awaits it, although the base class declares no result.
  override close(): Promise<void> {
    if (this.#closing === null) super.close();
    return (this.#closing ??= this.#relay.remove(this.nsp.name));
  }

  /** Asks the other servers again, whose first answers may have come before the subscription. */
  onSubscribed(): void {
    super.init();
  }

  /** A client connects again by itself, and then recovers the events at another server, or learns that it could not. */
  onMissed(): void {
    for (const socket of this.nsp.sockets.values()) socket.conn.close();
  }

  // The base class serves the local sockets only after the cluster has answered. These four methods do so at once.

  override broadcast(packet: Packet, opts: BroadcastOptions): Promise<void> {
    const data = { packet, opts: listsOf(opts) };
    if (!opts.flags?.local) this.publish({ type: MessageType.BROADCAST, data });
    const { history } = this.#relay;
    const offset = history && isRecoverable(packet, opts.flags) ? [history.offset] : [];
    Adapter.prototype.broadcast.call(this, { ...packet, data: [...packet.data, ...offset] }, opts);
    return Promise.resolve();
  }

  override addSockets(opts: BroadcastOptions, rooms: string[]): Promise<void> {
    const data = { rooms, opts: listsOf(opts) };
    if (!opts.flags?.local) this.publish({ type: MessageType.SOCKETS_JOIN, data });
    return super.addSockets(localOnly(opts), rooms);
  }

  override delSockets(opts: BroadcastOptions, rooms: string[]): Promise<void> {
    const data = { rooms, opts: listsOf(opts) };
    if (!opts.flags?.local) this.publish({ type: MessageType.SOCKETS_LEAVE, data });
    return super.delSockets(localOnly(opts), rooms);
  }

  override disconnectSockets(opts: BroadcastOptions, close: boolean): Promise<void> {
    const data = { close, opts: listsOf(opts) };
    if (!opts.flags?.local) this.publish({ type: MessageType.DISCONNECT_SOCKETS, data });
    return super.disconnectSockets(localOnly(opts), close);
  }

  override persistSession(session: SavedSession): void {
    this.#relay.send({ ...session, type: 'save', nsp: this.nsp.name });
  }

  /** After a rejection, socket.io starts a new session. */
  override async restoreSession(pid: string, offset: string): Promise<Session> {
    const session =
      pid.length <= maxPidLength && (await this.#relay.restore(this.nsp.name, pid, offset));
    if (!session) throw new Error('The session, or an event since its offset, is not kept.');
    return session;
  }

  protected doPublish(message: ClusterMessage): Promise<string> {
    this.#relay.send(message);
    return Promise.resolve('');
  }

  protected doPublishResponse(_requester: string, response: ClusterResponse): Promise<void> {
    this.#relay.send(response);
    return Promise.resolve();
  }
}

function listsOf({ rooms, except = new Set(), flags = {} }: BroadcastOptions) {
  return { rooms: [...rooms], except: [...except], flags };
}

function localOnly(opts: BroadcastOptions): BroadcastOptions {
  return { ...opts, flags: { local: true } };
}
