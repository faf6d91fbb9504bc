import type { ClusterMessage, ClusterResponse, Session } from 'socket.io-adapter';

export type SavedSession = Omit<Session, 'missedPackets'>;

export type Message =
  | ClusterMessage
  | ClusterResponse
  /** Takes the place of a message that is too large for the topic. */
  | { readonly type: 'omitted'; readonly nsp: string }
  /** A socket has lost its connection. */
  | ({ readonly type: 'save'; readonly nsp: string } & SavedSession)
  /** A socket has returned. Only the first such message after a `save` gets the session. */
  | { readonly type: 'resume'; readonly nsp: string; readonly pid: string };

export interface Envelope {
  /** The random id of the sender. */
  readonly from: string;
  /** Counts the messages of the sender. */
  readonly number: number;
  readonly message: Message;
}

// JSON has no binary data, so it becomes text with a mark. Text that begins like a mark gets a mark too.
const mark = '\0';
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
