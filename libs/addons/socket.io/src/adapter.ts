import type { Namespace, Socket } from 'socket.io';
import {
  Adapter,
  type BroadcastOptions,
  ClusterAdapter,
  type ClusterMessage,
  type ClusterResponse,
  MessageType,
  type Session,
} from 'socket.io-adapter';
import {
  type Audience,
  eventType,
  isRecoverable,
  type Packet,
  randomId,
  type SavedSession,
} from './messages.js';
import { Progress } from './progress.js';
import type { Receiver, Relay } from './relay.js';

/** The longest session id plus offset that a returning browser may send. A limit is needed, because the browser can send any text. */
const maxSessionAndOffsetLength = 200;

/** A socket whose session is restored, but which socket.io has not connected yet. */
interface RestoredSocket {
  readonly session: SavedSession;
  /** This server's offset when it restored the session. */
  readonly serverOffset: string;
  /** The offset that the browser has after it got its missed events. */
  readonly browserOffset: string;
}

/** The adapter of one namespace. */
export class TopicAdapter extends ClusterAdapter implements Receiver {
  declare readonly nsp: Namespace;
  readonly #relay: Relay;
  /** The connected sockets that can recover, by their ids. */
  readonly #progress = new Map<string, Progress>();
  readonly #restored = new Map<string, RestoredSocket>();
  #closing: Promise<void> | null = null;
  /** Whether the next call of `serverCount` is that of socket.io for a broadcast. */
  #isCountForBroadcast = false;

  constructor(nsp: Namespace, relay: Relay) {
    super(nsp);
    this.#relay = relay;
    relay.add(nsp.name, this);
    nsp.use((_, next) => void relay.requests.untilListed().then(() => next()));
  }

  override close(): Promise<void> {
    return (this.#closing ??= this.#relay.remove(this.nsp.name, this));
  }

  get hasSockets(): boolean {
    return this.nsp.sockets.size > 0;
  }

  receive(message: ClusterMessage, before?: string): void {
    if (message.type !== MessageType.BROADCAST || message.data.requestId !== undefined) {
      return this.onMessage(message);
    }
    const { packet, opts } = message.data;
    this.#deliver(packet as Packet, { ...setsOf(opts), flags: opts.flags }, before);
  }

  /** Closes the connections of sockets that have missed a message. Each browser reconnects, and sees that `recovered` is false. */
  onLost(audience: Audience): void {
    for (const id of this.#idsIn(setsOf(audience))) {
      this.#progress.delete(id);
      this.nsp.sockets.get(id)?.conn.close();
    }
  }

  /**
   * Detects a new connection: socket.io then adds the socket to the room that is named after its id.
   * A listener for `connection` would not do, because the application can remove listeners.
   */
  override addAll(id: string, rooms: Set<string>): void {
    const socket = rooms.has(id) && !this.#progress.has(id) && this.nsp.sockets.get(id);
    if (socket && socket.conn.readyState === 'open') this.#onConnect(socket);
    void super.addAll(id, rooms);
  }

  override delAll(id: string): void {
    this.#progress.delete(id);
    this.#restored.delete(id);
    super.delAll(id);
  }

  // The base class serves the local sockets only after the cluster has answered. The next four methods serve them at once.

  override broadcast(packet: Packet, opts: BroadcastOptions): Promise<void> {
    const before = this.#relay.history?.offset;
    const data = { packet, opts: listsOf(opts) };
    if (!opts.flags?.local) this.publish({ type: MessageType.BROADCAST, data });
    this.#deliver(packet, opts, before);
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

  /**
   * socket.io waits for `serverCount()` calls of `onCount`, whichever servers they are from, which
   * goes wrong while a server starts or closes. So this adapter matches the answers to their
   * servers, and appears to socket.io as one server with all sockets.
   */
  override broadcastWithAck(
    packet: Packet,
    opts: BroadcastOptions,
    onCount: (count: number) => void,
    onAck: (value: unknown) => void,
  ): void {
    const remote = opts.flags?.local ? Promise.resolve(0) : this.#askSockets(packet, opts, onAck);
    const addRemote = (local: number) => {
      remote.then((count) => count === null || onCount(local + count)).catch(this.#relay.report);
    };
    Adapter.prototype.broadcastWithAck.call(this, packet, opts, addRemote, onAck);
    this.#isCountForBroadcast = true;
  }

  override serverCount(): Promise<number> {
    const isForBroadcast = this.#isCountForBroadcast;
    this.#isCountForBroadcast = false;
    return isForBroadcast ? Promise.resolve(1) : this.#relay.requests.serverCount();
  }

  override async fetchSockets(opts: BroadcastOptions): Promise<unknown[]> {
    const local: Promise<unknown[]> = Adapter.prototype.fetchSockets.call(this, opts);
    if (opts.flags?.local) return local;
    const send = (requestId: string) =>
      this.publish({ type: MessageType.FETCH_SOCKETS, data: { requestId, opts: listsOf(opts) } });
    const timeoutMs = opts.flags?.timeout === 0 ? undefined : opts.flags?.timeout;
    const { error, values } = await this.#relay.requests.ask(send, { timeoutMs });
    if (error) throw error;
    return [...(await local), ...values];
  }

  /**
   * It is not `async`, because socket.io ignores the promise, so only a throw reaches the caller.
   */
  override serverSideEmit(args: unknown[]): Promise<void> {
    const type = MessageType.SERVER_SIDE_EMIT;
    const acknowledge = args.at(-1);
    if (typeof acknowledge !== 'function') {
      this.publish({ type, data: { packet: args } });
      return Promise.resolve();
    }
    const send = (requestId: string) =>
      this.publish({ type, data: { requestId, packet: args.slice(0, -1) } });
    return this.#relay.requests
      .ask(send)
      .then(({ error, values }) => (acknowledge as (...results: unknown[]) => void)(error, values))
      .catch(this.#relay.report);
  }

  override persistSession(session: SavedSession): void {
    const { history } = this.#relay;
    const progress = history && this.#progress.get(session.sid)?.savedAt(history.offset);
    if (!progress) return;
    try {
      this.#relay.send({ ...session, ...progress, type: 'save', nsp: this.nsp.name });
    } catch (error) {
      this.#relay.report(error);
    }
  }

  /** Rejects if the session cannot be recovered in full. socket.io then starts a new session. */
  override async restoreSession(pid: string, offset: string): Promise<Session> {
    // A recovered socket may skip the middleware.
    await this.#relay.requests.untilListed();
    const { history } = this.#relay;
    const isShort = pid.length + offset.length <= maxSessionAndOffsetLength;
    const session = isShort && (await this.#relay.resume(this.nsp.name, pid));
    const missedPackets = session && history?.missed(this.nsp.name, session, offset);
    if (!history || !session || !missedPackets) {
      throw new Error('The session, or an event since its offset, is not kept.');
    }
    const browserOffset = lastOffsetIn(missedPackets) ?? offset;
    this.#restored.set(session.sid, { session, browserOffset, serverOffset: history.offset });
    return { ...session, missedPackets };
  }

  protected doPublish(message: ClusterMessage | ClusterResponse): Promise<string> {
    this.#relay.send({ ...message, uid: this.#relay.id });
    return Promise.resolve('');
  }

  protected doPublishResponse(askerId: string, response: ClusterResponse): Promise<void> {
    this.#relay.answer(askerId, { ...response, uid: this.#relay.id });
    return Promise.resolve();
  }

  /**
   * Resolves with the number of the other servers' sockets when all have acknowledged, or with null
   * at the timeout.
   */
  #askSockets(
    packet: Packet,
    opts: BroadcastOptions,
    onAck: (value: unknown) => void,
  ): Promise<number | null> {
    const { requests, id: uid } = this.#relay;
    const data = { requestId: randomId(), opts: listsOf(opts) };
    // The event keeps its place among this server's events, so it cannot wait for the list of
    // servers.
    this.publish({ type: MessageType.BROADCAST, data: { ...data, packet } });
    // A later list may name a server that started after the event. No server has the namespace of
    // this second request, so each answers `absent`, after its count if it has got the event.
    const askAgain = () =>
      this.#relay.send({ type: MessageType.FETCH_SOCKETS, uid, nsp: '', data });
    const send = requests.knowsServers ? () => undefined : askAgain;
    let count = 0;
    const counted = (value: unknown) => {
      count++;
      onAck(value);
    };
    const timeoutMs = opts.flags?.timeout ?? 0;
    const asked = requests.ask(send, { requestId: data.requestId, timeoutMs, onAck: counted });
    return asked.then(({ error }) => (error ? null : count));
  }

  #onConnect({ id, conn, client }: Socket): void {
    const { history } = this.#relay;
    const restored = this.#restored.get(id);
    this.#restored.delete(id);
    // socket.io must first finish setting up the connection, or it would keep the closed socket.
    const close = () => process.nextTick(() => conn.close());
    // socket.io may have removed an empty namespace while this socket waited.
    if (this.#closing !== null) return close();
    if (history === null) return;
    if (restored === undefined) {
      return void this.#progress.set(id, new Progress(history.place, null));
    }

    // socket.io sends a socket no events between its recovery and its connection, and middleware can make that time long.
    // So the events of that time are sent here.
    const { session, serverOffset, browserOffset } = restored;
    const missed = history.missed(this.nsp.name, { ...session, silences: [] }, serverOffset);
    if (missed === null) return close();
    for (const data of missed) client._packet({ type: eventType, nsp: this.nsp.name, data });
    this.#progress.set(id, new Progress(session.since ?? 0, lastOffsetIn(missed) ?? browserOffset));
  }

  #deliver(packet: Packet, opts: BroadcastOptions, before: string | undefined): void {
    const data = [...packet.data];
    const offset = this.#relay.history?.offset;
    if (offset !== undefined && before !== undefined && isRecoverable(packet, opts.flags)) {
      data.push(offset);
      const now = performance.now();
      for (const id of this.#idsIn(opts)) this.#progress.get(id)?.onEvent(before, offset, now);
    }
    Adapter.prototype.broadcast.call(this, { ...packet, data }, opts);
  }

  /** The ids of the local sockets that a broadcast reaches. A socket in several of the rooms is listed several times. */
  #idsIn({ rooms, except = new Set() }: BroadcastOptions): string[] {
    const membersOf = (names: Set<string>) =>
      [...names].flatMap((name) => [...(this.rooms.get(name) ?? [])]);
    const excluded = new Set(membersOf(except));
    const ids = rooms.size === 0 ? [...this.sids.keys()] : membersOf(rooms);
    return ids.filter((id) => !excluded.has(id));
  }
}

function lastOffsetIn(events: unknown[][]): string | undefined {
  return events.at(-1)?.at(-1) as string | undefined;
}

function setsOf({ rooms, except }: Audience): BroadcastOptions {
  return { rooms: new Set(rooms), except: new Set(except) };
}

function listsOf({ rooms, except = new Set(), flags = {} }: BroadcastOptions) {
  return { rooms: [...rooms], except: [...except], flags };
}

function localOnly(opts: BroadcastOptions): BroadcastOptions {
  return { ...opts, flags: { local: true } };
}
