import type { Client } from '@quorate/client';
import { abortableTopic } from '@quorate/topic/internals';
import { type ClusterMessage, type ClusterResponse, MessageType } from 'socket.io-adapter';
import { OlderServers } from './legacy/heartbeats.js';
import { History } from './history.js';
import { type Arrival, Inbox, type Reader } from './inbox.js';
import {
  allSockets,
  type Audience,
  type Envelope,
  type Message,
  randomId,
  type SavedSession,
} from './messages.js';
import { Outbox } from './outbox.js';
import { Presence } from './presence.js';
import type { Report } from './reporter.js';
import { Requests } from './requests.js';

/** How long a returning socket waits for the cluster. A new server must first read the kept messages. */
const resumeMs = 10_000;
const dropOldMs = 1000;

export interface Settings {
  readonly name: string;
  readonly keepMs: number | undefined;
  /** undefined without connection state recovery */
  readonly maxAwayMs: number | undefined;
  readonly leaseMs: number;
  readonly heartbeatInterval: number;
  readonly heartbeatTimeout: number;
}

/** The adapter of one namespace. */
export interface Receiver {
  readonly hasSockets: boolean;
  /** @param before the server's offset before this message */
  receive(message: ClusterMessage | ClusterResponse, before?: string): void;
  onLost(audience: Audience): void;
}

/** Connects all namespaces of one server to the other servers, with one subscription and one lease. */
export class Relay implements Reader {
  readonly id = randomId();
  /** null without connection state recovery */
  readonly history: History | null;
  readonly requests = new Requests(
    (nsp) => this.#presence.others?.concat(this.#older.idsIn(nsp)) ?? null,
  );
  readonly #receivers = new Map<string, Receiver>();
  /** The sockets that wait until their `resume` comes back, by its number. */
  readonly #resuming = new Map<number, (session: SavedSession | null) => void>();
  readonly #ended = new AbortController();
  /** Aborts the last messages if no socket needs them. In an outage, they would delay the end of the client. */
  readonly #closed = new AbortController();
  readonly #startTime = Date.now();
  readonly #outbox: Outbox;
  readonly #presence: Presence;
  readonly #older: OlderServers;
  #present: Promise<void> = Promise.resolve();

  constructor(
    db: Client,
    settings: Settings,
    readonly report: Report,
  ) {
    const { id } = this;
    const { name, keepMs, maxAwayMs, leaseMs } = settings;
    const messages = abortableTopic<string>(db, name, { keepMs }, this.#closed.signal);
    const onChange = () => this.requests.onServersChanged();
    const own = { id, prefix: `topics/${name}/v1/servers/`, ttlMs: leaseMs };
    this.history = maxAwayMs === undefined ? null : new History(id, maxAwayMs);
    this.#outbox = new Outbox(id, messages, report, this.#ended.signal);
    const onLoss = (from: string) => this.onMissed(from, false);
    this.#presence = new Presence(db, own, { onChange, onLoss }, report);
    this.#older = new OlderServers({
      ...settings,
      namespaces: this.#receivers,
      send: (type, nsp) => this.send({ type, nsp, uid: id }),
      onChange,
    });
    void this.#run(new Inbox(name, messages, this, report));
  }

  add(nsp: string, receiver: Receiver): void {
    this.#receivers.get(nsp)?.onLost(allSockets);
    this.#receivers.set(nsp, receiver);
    this.#older.onAdded(nsp);
  }

  /** The last removal stores the waiting messages, and ends the subscription and the lease. */
  async remove(nsp: string, receiver: Receiver): Promise<void> {
    if (this.#receivers.get(nsp) !== receiver) return;
    this.#receivers.delete(nsp);
    this.#older.onRemoved(nsp);
    if (this.#receivers.size > 0) return;
    await this.#outbox.flush();
    if (this.#outbox.hasWaitingEvents) await this.#presence.announceLoss();
    else this.#closed.abort();
    this.#ended.abort();
    await this.#present;
  }

  /** Returns the number of the message. Never throws, because socket.io has no way to tell the caller of `emit`. */
  send(message: Message): number | null {
    try {
      const sent = this.#outbox.send(message);
      this.history?.addSent(sent);
      return sent.envelope.number;
    } catch (error) {
      this.report(error);
      return null;
    }
  }

  /** Takes a session over. When the message comes back, all that the socket's last server has stored is here too. */
  resume(nsp: string, pid: string): Promise<SavedSession | null> {
    const number = this.send({ type: 'resume', nsp, pid });
    if (number === null) return Promise.resolve(null);
    return new Promise((resolve) => {
      const end = (session: SavedSession | null) => {
        clearTimeout(timer);
        this.#resuming.delete(number);
        resolve(session);
      };
      const timer = setTimeout(end, resumeMs, null);
      this.#resuming.set(number, end);
    });
  }

  needsPast(): boolean {
    return this.history !== null || [...this.#receivers.values()].some((one) => one.hasSockets);
  }

  onSubscribed(): void {
    this.#outbox.open();
    this.#present = this.#presence.run(this.#ended.signal);
  }

  onArrival(arrival: Arrival): void {
    const { envelope, isPast } = arrival;
    const { from, number, time = 0, message } = envelope;
    if (from === this.id && message.type === 'resume') {
      this.#resuming.get(number)?.(this.history?.session(message.nsp, message.pid) ?? null);
    }
    const before = this.history?.offset;
    this.history?.addRead(arrival);
    this.#outbox.onRead(envelope);
    if (from === this.id) return;
    // Sockets may have connected before this server reached the cluster. Only clocks show which events were for them.
    const isEvent = message.type === MessageType.BROADCAST || message.type === 'omitted';
    if (isPast && !(isEvent && time >= this.#startTime)) return;
    this.#older.onRead(envelope);
    this.#dispatch(envelope, before);
  }

  onMissed(from: string | null, isPast: boolean): void {
    this.history?.onMissed();
    if (from === null) this.#outbox.onMissed();
    // This server's own sockets have got its events.
    if (from !== this.id && !isPast) this.#closeConnections();
  }

  async #run(inbox: Inbox): Promise<void> {
    const timer = setInterval(() => this.history?.dropOld(), dropOldMs).unref();
    await inbox.run(this.#ended.signal);
    this.#ended.abort();
    // Messages that still wait get one attempt, whose failure is reported.
    this.#outbox.open();
    clearInterval(timer);
    this.#older.close();
    for (const end of this.#resuming.values()) end(null);
  }

  #dispatch({ from, message }: Envelope, before: string | undefined): void {
    const { nsp } = message;
    const receiver = this.#receivers.get(nsp);
    switch (message.type) {
      case 'save':
      case 'resume':
      case 'probe':
        return;
      case 'omitted':
        if (message.audience === 'all') this.#closeConnections();
        if (typeof message.audience === 'object') receiver?.onLost(message.audience);
        return;
      case 'absent': {
        const data = { requestId: message.requestId, clientCount: 0 };
        receiver?.receive({ type: MessageType.BROADCAST_CLIENT_COUNT, nsp, uid: from, data });
        return this.requests.onAnswer(from, message.requestId, []);
      }
      case MessageType.FETCH_SOCKETS_RESPONSE:
        return this.requests.onAnswer(from, message.data.requestId, message.data.sockets);
      case MessageType.SERVER_SIDE_EMIT_RESPONSE:
        return this.requests.onAnswer(from, message.data.requestId, [message.data.packet]);
      case MessageType.BROADCAST:
      case MessageType.FETCH_SOCKETS:
      case MessageType.SERVER_SIDE_EMIT: {
        const { requestId } = message.data;
        if (!receiver && requestId !== undefined) this.send({ type: 'absent', nsp, requestId });
        return receiver?.receive(message, before);
      }
      default:
        return receiver?.receive(message);
    }
  }

  #closeConnections(): void {
    for (const receiver of this.#receivers.values()) receiver.onLost(allSockets);
    this.report(new Error('This server has missed messages, so its clients must connect again.'));
  }
}
