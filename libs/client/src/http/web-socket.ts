// The client's side of a WebSocket (RFC 6455), for text. Neither ready-made client fits: the `WebSocket` of Node.js
// keeps a process running, and `ws` imports modules of Node.js, which bundles for browsers and edge runtimes refuse.

import { onAbort } from '../time/on-abort.js';
import type { Dispatcher } from './dispatcher.js';
import { requestMarks } from './request-deadline.js';

/** The members of a `net.Socket` that are used here. */
export interface Socket {
  on(event: 'data', listener: (piece: Buffer) => void): unknown;
  on(event: 'error', listener: (error: Error) => void): unknown;
  on(event: 'end' | 'close' | 'timeout', listener: () => void): unknown;
  write(bytes: Uint8Array): unknown;
  end(bytes: Uint8Array): unknown;
  setTimeout(ms: number): unknown;
  ref(): unknown;
  unref(): unknown;
  destroy(): unknown;
}

/** Connects as `fetch` would, with the same authorities and name lookup. The caller must check who answers. */
export function upgrade(
  dispatcher: Dispatcher,
  url: string,
  token: string,
  signal: AbortSignal,
): Promise<Socket> {
  const { origin, pathname: path } = new URL(url);
  const key = Buffer.from(crypto.getRandomValues(new Uint8Array(16))).toString('base64');
  requestMarks.set(signal, key);
  const headers = {
    ...(token !== '' && { authorization: `Bearer ${token}` }),
    // Some firewalls refuse a request without it.
    'user-agent': 'node',
    'sec-websocket-version': '13',
    'sec-websocket-key': key,
  };
  return new Promise((resolve, reject) => {
    let stopListening = onAbort(signal, () => reject(new Error(String(signal.reason))));
    dispatcher.dispatch(
      { origin, path, method: 'GET', upgrade: 'websocket', headers },
      {
        onConnect(abort: () => void) {
          if (signal.aborted) abort();
          else stopListening = onAbort(signal, abort);
        },
        onUpgrade(status: number, _headers: unknown, socket: Socket) {
          stopListening();
          if (status === 101) resolve(socket);
          else {
            // An HTTP/2 stream has no `unref`, so it would keep the process running.
            socket.destroy();
            reject(new Error('a channel needs HTTP/1.1'));
          }
        },
        onError: reject,
      },
    );
  });
}

export const opcodes = { continuation: 0, text: 1, close: 8, ping: 9, pong: 10 } as const;
/** In the first byte of a frame: the message ends with this frame. */
const last = 0x80;
/** In the second byte: the content is masked. */
const masked = 0x80;
/** In place of a length: the length follows in 2 or in 8 bytes. */
const twoBytes = 126;
const eightBytes = 127;

/** Masks must be unpredictable. To draw each one separately would take longer than the rest of a frame. */
const masks = new Uint8Array(1024);
let usedMaskBytes = masks.length;

/** @param content less than 64 KiB */
export function frameOf(opcode: number, content: Uint8Array): Buffer {
  if (usedMaskBytes === masks.length) usedMaskBytes = 0;
  if (usedMaskBytes === 0) crypto.getRandomValues(masks);
  const mask = masks.subarray(usedMaskBytes, (usedMaskBytes += 4));
  const { length } = content;
  const start = length < twoBytes ? 6 : 8;
  const frame = Buffer.allocUnsafe(start + length);
  frame[0] = last | opcode;
  frame[1] = masked | Math.min(length, twoBytes);
  if (length >= twoBytes) frame.writeUInt16BE(length, 2);
  frame.set(mask, start - 4);
  for (let i = 0; i < length; i++) frame[start + i] = (content[i] ?? 0) ^ (mask[i & 3] ?? 0);
  return frame;
}

/** Above the largest answer of a node. */
const maxMessageBytes = 32 * 2 ** 20;
/** Each fragment takes memory, however short it is. */
const maxFragments = 2 ** 16;

/** Puts the messages of a server together. A proxy may split a message, and send pings between its frames. */
export class MessageReader {
  #pieces: Buffer[] = [];
  /** How many more bytes the next frame needs at least. */
  #missing = 0;
  #fragments: Buffer[] = [];
  #fragmentBytes = 0;

  constructor(private readonly onMessage: (opcode: number, content: Buffer) => void) {}

  /** @throws Error if a message is too long, or a frame is invalid */
  add(piece: Buffer): void {
    this.#pieces.push(piece);
    if ((this.#missing -= piece.length) > 0) return;
    let bytes = this.#pieces.length === 1 ? piece : Buffer.concat(this.#pieces);
    let { start, end } = contentIn(bytes);
    while (end <= bytes.length) {
      this.#take(bytes.readUInt8(0), bytes.subarray(start, end));
      bytes = bytes.subarray(end);
      ({ start, end } = contentIn(bytes));
    }
    if (this.#fragmentBytes + end > maxMessageBytes) throw new Error('a message is too long');
    this.#pieces = bytes.length === 0 ? [] : [bytes];
    this.#missing = end - bytes.length;
  }

  #take(firstByte: number, content: Buffer): void {
    // With one of the reserved bits, this is no known opcode.
    const opcode = firstByte & ~last;
    const isLast = firstByte >= last;
    const isControl = opcode >= opcodes.close && opcode <= opcodes.pong;
    if (isControl && isLast && content.length < twoBytes) return this.onMessage(opcode, content);
    const expected = this.#fragments.length === 0 ? opcodes.text : opcodes.continuation;
    if (opcode !== expected) throw new Error('a frame is invalid');
    if (this.#fragments.push(content) > maxFragments) throw new Error('a message is too long');
    this.#fragmentBytes += content.length;
    if (!isLast) return;
    this.#fragmentBytes = 0;
    this.onMessage(opcodes.text, Buffer.concat(this.#fragments.splice(0)));
  }
}

/** Where the content of the first frame lies. If its header is incomplete, `end` is beyond the bytes. */
function contentIn(bytes: Buffer): { start: number; end: number } {
  const short = bytes[1] ?? 0;
  if (short >= masked) throw new Error('a frame is invalid');
  const start = short < twoBytes ? 2 : short < eightBytes ? 4 : 10;
  if (bytes.length < start) return { start, end: start };
  if (short < twoBytes) return { start, end: start + short };
  const length = short === twoBytes ? bytes.readUInt16BE(2) : Number(bytes.readBigUInt64BE(2));
  return { start, end: start + length };
}
