import {
  type BroadcastFlags,
  type ClusterMessage,
  type ClusterResponse,
  MessageType,
  type Session,
} from 'socket.io-adapter';

export interface Packet {
  readonly type: number;
  readonly id?: number;
  readonly data: readonly unknown[];
}

/** The `type` of a packet with an event. */
export const eventType = 2;

/** Sockets of one namespace. No rooms means all sockets. */
export interface Audience {
  readonly rooms: readonly string[];
  readonly except: readonly string[];
}

export const allSockets: Audience = { rooms: [], except: [] };

/** A socket was sent no event between these two offsets. */
export interface Silence {
  readonly from: string;
  readonly to: string;
}

export interface SavedSession extends Omit<Session, 'missedPackets'> {
  /** The number of messages in the topic when the session began. */
  readonly since?: number;
  readonly silences?: readonly Silence[];
}

/** Takes the place of a message that is lost, or that comes in parts. */
export interface Omitted {
  readonly type: 'omitted';
  readonly nsp: string;
  /** The sockets that need the message. `all` includes other namespaces. Older servers leave this out. */
  readonly audience?: Audience | 'all' | 'none';
}

export type Message =
  | ClusterMessage
  | ClusterResponse
  | Omitted
  /** A socket has lost its connection. */
  | ({ readonly type: 'save'; readonly nsp: string } & SavedSession)
  /** A socket has returned. Only the first such message after a `save` gets the session. */
  | { readonly type: 'resume'; readonly nsp: string; readonly pid: string }
  /** The answer of a server that does not have the namespace. */
  | { readonly type: 'absent'; readonly nsp: string; readonly requestId: string }
  /** When this comes back, its sender has read all messages before it. */
  | { readonly type: 'probe'; readonly nsp: '' };

export interface Envelope {
  /** The random id of the sender. */
  readonly from: string;
  /** Counts the messages of the sender. */
  readonly number: number;
  /** The sender's wall clock. Older servers leave this out. */
  readonly time?: number;
  readonly message: Message;
  /** The number before this one is unused, because only a gap makes older servers close their connections. */
  readonly skips?: true;
  readonly part?: Part;
}

/** A piece of a long text that was compressed and written in base64. */
export interface Part {
  readonly index: number;
  readonly count: number;
  readonly text: string;
}

export function randomId(): string {
  return Buffer.from(crypto.getRandomValues(new Uint8Array(8))).toString('base64url');
}

/** As in socket.io, volatile events and those with an acknowledgement are not recovered. */
export function isRecoverable(packet: Packet, flags: BroadcastFlags | undefined): boolean {
  return packet.id === undefined && flags?.volatile === undefined;
}

export function omitted(message: Message): Omitted {
  const { nsp, type } = message;
  const opts =
    type !== 'save' && 'data' in message && 'opts' in message.data ? message.data.opts : null;
  const isNeeded = opts !== null && type !== MessageType.FETCH_SOCKETS && !opts.flags.volatile;
  const audience = isNeeded ? { rooms: opts.rooms, except: opts.except } : 'none';
  return { type: 'omitted', nsp, audience };
}

/** An upper bound for the heap that a kept message takes, with its rooms and the objects around it. */
export function memoryOf(text: string, rooms: readonly (string | number)[]): number {
  return rooms.reduce<number>(
    (sum, room) => sum + 150 + 2 * String(room).length,
    400 + 2 * text.length,
  );
}

// JSON has no binary data, so it becomes text with a mark. Text that begins like a mark gets a mark too.
const mark = '\0';
const markInJson = '\\u0000';
const binaryMark = `${mark}b`;
const textMark = `${mark}t`;

export function encode(envelope: Envelope): string {
  return JSON.stringify(envelope, function (this: Record<string, unknown>, key, value: unknown) {
    // `value` is the result of `toJSON`, which a Buffer has.
    const bytes = bytesOf(this[key]);
    if (bytes !== null) return binaryMark + bytes.toString('base64');
    return typeof value === 'string' && value.startsWith(mark) ? textMark + value : value;
  });
}

export function decode(text: string): Envelope {
  // Parsing is much faster without a reviver.
  if (!text.includes(markInJson)) return JSON.parse(text) as Envelope;
  return JSON.parse(text, (_, value: unknown) => {
    if (typeof value !== 'string' || !value.startsWith(mark)) return value;
    const content = value.slice(binaryMark.length);
    return value.startsWith(binaryMark) ? Buffer.from(content, 'base64') : content;
  }) as Envelope;
}

function bytesOf(value: unknown): Buffer | null {
  if (value instanceof ArrayBuffer) return Buffer.from(value);
  if (!ArrayBuffer.isView(value)) return null;
  return Buffer.from(value.buffer, value.byteOffset, value.byteLength);
}
