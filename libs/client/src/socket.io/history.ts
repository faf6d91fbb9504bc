import { type BroadcastFlags, MessageType, type Session } from 'socket.io-adapter';
import { decode, type Envelope, type Message, type SavedSession } from './messages.js';

/** The greatest length of the JSON in one list of messages. */
const maxLength = 16 * 1024 * 1024;

export interface Packet {
  readonly id?: number;
  readonly data: readonly unknown[];
}

/** As in socket.io, volatile events and those with an acknowledgement are not recovered. */
export function isRecoverable(packet: Packet, flags: BroadcastFlags | undefined): boolean {
  return packet.id === undefined && flags?.volatile === undefined;
}

/**
 * The latest messages of all servers, for connection state recovery.
 *
 * A server gives its own events to its sockets before the topic has them. So an offset names two messages: the last one that
 * the server had read from the topic, and the last one that it had sent. A socket has missed what comes after both.
 */
export class History {
  readonly read = new RecentMessages();
  /** This server's messages that have not come back from the topic yet. */
  readonly sent = new RecentMessages();

  constructor(private readonly maxAwayMs: number) {}

  get offset(): string {
    return `${this.read.lastId} ${this.sent.lastId}`;
  }

  /**
   * Returns null unless the session and all messages since the offset are kept.
   * @param resumeId of the socket's `resume`, which has come back from the topic
   */
  restore(resumeId: string, nsp: string, pid: string, offset: string): Session | null {
    const { all, lastId } = this.read;
    const [resume, save] = all
      .slice(0, all.findLastIndex(({ id }) => id === resumeId) + 1)
      .filter(({ message }) => 'pid' in message && message.pid === pid && message.nsp === nsp)
      .reverse();
    if (resume === undefined || save?.message.type !== 'save') return null;
    const [readId, sentId = ''] = offset.split(' ');
    const start = all.findLastIndex(({ id }) => id === readId);
    if (start === -1 || resume.time - save.time > this.maxAwayMs) return null;

    const session = save.message;
    const [sender, sentNumber] = sentId.split(':');
    const isMissed = ({ from, number }: Envelope) => from !== sender || number > Number(sentNumber);
    const packetsOf = (kept: readonly Kept[], offsetOf: (id: string) => string) =>
      kept.flatMap((one) => {
        const data = isMissed(one) && one.message.nsp === nsp && eventFor(session, one.message);
        return data ? [[...data, offsetOf(one.id)]] : [];
      });
    const missedPackets = [
      ...packetsOf(all.slice(start + 1), (id) => `${id} ${sentId}`),
      ...packetsOf(this.sent.all, (id) => `${lastId} ${id}`),
    ];
    return { ...session, missedPackets };
  }
}

/** The name and the arguments of an event for the rooms of the session; null for any other message. */
function eventFor({ rooms }: SavedSession, message: Message): readonly unknown[] | null {
  if (message.type !== MessageType.BROADCAST || message.data.requestId !== undefined) return null;
  const { opts } = message.data;
  const packet = message.data.packet as Packet;
  const isIn = (room: string) => rooms.includes(room);
  const isAddressed = (opts.rooms.length === 0 || opts.rooms.some(isIn)) && !opts.except.some(isIn);
  return isAddressed && isRecoverable(packet, opts.flags) ? packet.data : null;
}

interface Kept extends Envelope {
  readonly id: string;
  readonly length: number;
  readonly time: number;
}

class RecentMessages {
  readonly all: Kept[] = [];
  lastId = '';
  #length = 0;

  /** Keeps a copy, because socket.io and the application change the objects of an event. */
  add(text: string): void {
    const envelope = decode(text);
    this.lastId = `${envelope.from}:${envelope.number}`;
    this.all.push({ ...envelope, id: this.lastId, length: text.length, time: performance.now() });
    this.#length += text.length;
    // Removing the first items of a long list is slow, so it happens seldom.
    if (this.#length > maxLength) this.dropWhile(() => this.#length > 0.9 * maxLength);
  }

  dropWhile(isDropped: (oldest: Kept) => boolean): void {
    let count = 0;
    for (const oldest of this.all) {
      if (!isDropped(oldest)) break;
      this.#length -= oldest.length;
      count++;
    }
    this.all.splice(0, count);
  }
}
