import { MessageType } from 'socket.io-adapter';
import { decode } from './encoding/envelope.js';
import type { Arrival } from './inbox.js';
import { type KeptMessage, MessageLog } from './message-log.js';
import {
  type Audience,
  type Envelope,
  isRecoverable,
  type Message,
  type Packet,
  type SavedSession,
} from './messages.js';
import type { SentMessage } from './outbox.js';

const maxReadBytes = 128 * 1024 * 1024;
const maxSentBytes = 80 * 1024 * 1024;

/** How long a connection may be dead before its server notices. With the defaults of socket.io, that takes up to 45 seconds. */
export const deadConnectionMs = 60_000;

/**
 * The latest messages of all servers, for connection state recovery.
 *
 * A browser gets an offset with each event, and presents its last offset when it returns. An offset is `READ SENT PLACE INDEX`:
 * - READ is the id of the last message that the server had read from the topic.
 * - SENT is the id of the last message that the server had sent. A server's own sockets get its events before the topic has them.
 * - PLACE and INDEX are the number in the topic and the log index of the message READ. They still locate it after it has expired.
 *
 * A socket has missed the events that come after both READ and SENT.
 */
export class History {
  /** The messages that were read from the topic, by their places. A place is the number of a message in the topic. */
  readonly #read = new MessageLog(maxReadBytes);
  /** This server's messages that have not come back from the topic yet, by their numbers. */
  readonly #sent = new MessageLog(maxSentBytes);
  #lastRead = { from: '', number: 0, index: 0 };
  #returnedNumber = 0;
  #hasMissed = false;
  /**
   * The place of the last message that was read. It is -1 while the server reads messages from before its start,
   * so that a socket that connects meanwhile cannot recover those messages.
   */
  place = -1;

  constructor(
    private readonly id: string,
    private readonly maxAwayMs: number,
  ) {}

  get offset(): string {
    return offsetOf(this.#lastRead, this.place, `${this.id}:${this.#sent.last}`);
  }

  addSent({ envelope, text }: SentMessage): void {
    this.#sent.add(envelope.number, keptOf(envelope, text, 0, 0));
    if (isLostForAll(envelope.message)) this.#sent.restartAfter(envelope.number);
  }

  addRead({ envelope, text, position: { count, index }, isPast }: Arrival): void {
    const { from, number, time = Infinity, message } = envelope;
    if (count !== this.#read.last + 1) this.#read.restartAfter(count - 1);
    const ageMs = isPast ? Math.max(Date.now() - time, 0) : 0;
    this.#read.add(count, keptOf(envelope, text, index, ageMs));
    if (this.#hasMissed || isLostForAll(message)) this.#read.restartAfter(count);
    this.#hasMissed = false;
    this.#lastRead = { from, number, index };
    if (!isPast) this.place = count;
    if (from !== this.id) return;
    this.#returnedNumber = number;
    this.#sent.dropWhile((sent) => sent.number <= number);
  }

  dropOld(): void {
    const limit = performance.now() - this.maxAwayMs - deadConnectionMs;
    this.#read.dropWhile(({ time }) => time < limit);
  }

  /** Called when this server has missed messages. No socket can then recover from an offset before the next message. */
  onMissed(): void {
    this.#hasMissed = true;
    this.#read.restartAfter(this.#read.last);
  }

  /** Returns null if the session is unknown, too old, or already resumed. */
  session(nsp: string, pid: string): SavedSession | null {
    const kept = this.#read.lastWith(sessionKey(nsp, pid));
    if (kept === undefined || performance.now() - kept.time > this.maxAwayMs) return null;
    const { message } = decode(kept.text);
    return message.type === 'save' ? message : null;
  }

  /**
   * Returns the session's events after the given offset. Each is a list of arguments that ends with the event's own offset.
   * Returns null if the history may lack one of these events.
   */
  missed(nsp: string, session: SavedSession, given: string): unknown[][] | null {
    const offset = session.silences?.find(({ from }) => from === given)?.to ?? given;
    const [readId = '', sentId = '', place, index] = offset.split(' ');
    const [sender = '', sentNumber] = sentId.split(':');
    const start = this.#verifiedPlace(Number(place), readId, Number(index));
    // A browser keeps the offset of its previous session until it gets an event.
    if (start === null || start < (session.since ?? 0)) return null;
    if (this.#sent.floor > this.#returnedNumber) return null;

    const keys = [roomKey(nsp), ...session.rooms.map((room) => roomKey(nsp, room))];
    const candidates = [
      ...this.#read
        .after(start, keys)
        .map(([at, kept]) => [kept, offsetOf(kept, at, sentId)] as const),
      ...this.#sent
        .after(0, keys)
        .map(([, kept]) => [kept, offsetOf(this.#lastRead, this.place, idOf(kept))] as const),
    ];
    const events: unknown[][] = [];
    for (const [{ from, number, text }, next] of candidates) {
      if (from === sender && number <= Number(sentNumber)) continue;
      const { message } = decode(text);
      if (audienceOf(message)?.except.some((room) => session.rooms.includes(room))) continue;
      if (message.type !== MessageType.BROADCAST) return null;
      events.push([...(message.data.packet as Packet).data, next]);
    }
    return events;
  }

  /**
   * Returns the place if it matches the message that an offset names, and otherwise null.
   * The places differ if some messages had expired before this server started.
   */
  #verifiedPlace(place: number, id: string, index: number): number | null {
    const kept = this.#read.at(place);
    const isRight = kept ? idOf(kept) === id : (this.#read.at(place + 1)?.index ?? 0) > index;
    return isRight ? place : null;
  }
}

function idOf({ from, number }: Pick<KeptMessage, 'from' | 'number'>): string {
  return `${from}:${number}`;
}

function offsetOf(
  read: Pick<KeptMessage, 'from' | 'number' | 'index'>,
  place: number,
  sentId: string,
): string {
  return `${idOf(read)} ${sentId} ${place} ${read.index}`;
}

function keptOf(
  { from, number, message }: Envelope,
  text: string,
  index: number,
  ageMs: number,
): KeptMessage {
  const keys = keysOf(message);
  return {
    from,
    number,
    index,
    keys,
    text: keys.length > 0 ? text : '',
    time: performance.now() - ageMs,
  };
}

function keysOf(message: Message): string[] {
  const { nsp } = message;
  if ('pid' in message) return [sessionKey(nsp, message.pid)];
  const rooms = audienceOf(message)?.rooms;
  if (rooms === undefined) return [];
  return rooms.length === 0 ? [roomKey(nsp)] : rooms.map((room) => roomKey(nsp, room));
}

/** The key under which the history finds the events for a room or, without a room, for the whole namespace. */
function roomKey(...names: [nsp: string, room?: string]): string {
  return JSON.stringify(names);
}

function sessionKey(nsp: string, pid: string): string {
  return JSON.stringify({ nsp, pid });
}

/** The sockets that cannot recover without this message. */
function audienceOf(message: Message): Audience | null {
  if (message.type === 'omitted') {
    return typeof message.audience === 'object' ? message.audience : null;
  }
  // A socket that has missed one of these commands must not recover, because its saved rooms may be wrong.
  if (
    message.type === MessageType.SOCKETS_JOIN ||
    message.type === MessageType.SOCKETS_LEAVE ||
    message.type === MessageType.DISCONNECT_SOCKETS
  ) {
    return message.data.opts;
  }
  if (message.type !== MessageType.BROADCAST || message.data.requestId !== undefined) return null;
  const { opts, packet } = message.data;
  return isRecoverable(packet as Packet, opts.flags) ? opts : null;
}

function isLostForAll(message: Message): boolean {
  return message.type === 'omitted' && (message.audience ?? 'all') === 'all';
}
