import { writeSync } from 'node:fs';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

/** The internals of Node.js that this file uses. */
interface Internals {
  readonly _handle?: Partial<Handle> | null;
  /** Restarts the time of `socket.setTimeout`. */
  readonly _unrefTimer?: () => void;
}

interface Handle {
  /** -1 on Windows. */
  readonly fd: number;
  readonly bytesRead: number;
  /** Called after each read, and at the end of the input. Node's own function passes the bytes to the stream. */
  onread: (bytes?: ArrayBufferLike) => void;
  /** All further reads go to this buffer. This cannot be undone. */
  useUserBuffer(buffer: Buffer): void;
}

/** Like `socket.write`: false if the caller should wait for the event `drain`. */
export type Write = (text: string, encoding: 'latin1' | 'utf8') => boolean;

/** The last major version of Node.js with which the tests of this file have passed. */
const LAST_TESTED_NODE = 26;
const isTestedNode = Number.parseInt(process.versions.node, 10) <= LAST_TESTED_NODE;

/** All sockets read into this buffer. Each read is handled before the next one starts. */
const received = Buffer.alloc(64 * 1024);

/**
 * Reads and writes a new socket without its stream, which allocates a buffer outside of the heap for each read and
 * schedules callbacks for each read and write. Node.js offers such reads (`onread`) only for outgoing connections, so this
 * function needs its internals. The socket still reports its end, its errors and its timeout.
 *
 * @param take gets the bytes of each read, which are valid only during the call. When it returns false, these bytes and
 *   all later ones go to the stream. It must return false once Node's HTTP server has the socket.
 * @returns null, without changing the socket, with TLS, on Windows and with an unknown version of Node.js
 */
export function takeShortcut(socket: Socket, take: (bytes: Buffer) => boolean): Write | null {
  if (!isTestedNode || socket instanceof TLSSocket) return null;
  const { _handle: handle, _unrefTimer } = socket as Internals;
  if (!isHandle(handle) || _unrefTimer === undefined) return null;
  const restartTimeout = _unrefTimer.bind(socket);

  redirectReads(handle, (bytes) => {
    restartTimeout();
    return take(bytes);
  });

  const { fd } = handle;
  return (text, encoding) => {
    // The descriptor of a closed socket may already belong to another file. And bytes in the stream must go first.
    if (encoding !== 'latin1' || !socket.writable || socket.writableLength > 0) {
      return socket.write(text, encoding);
    }
    restartTimeout();
    const written = tryWrite(fd, text);
    return written === text.length || socket.write(text.slice(written), encoding);
  };
}

function isHandle(handle: Internals['_handle']): handle is Handle {
  return (
    typeof handle?.onread === 'function' &&
    typeof handle.useUserBuffer === 'function' &&
    handle.bytesRead === 0 &&
    (handle.fd ?? -1) >= 0
  );
}

function redirectReads(handle: Handle, take: (bytes: Buffer) => boolean): void {
  const toStream = handle.onread.bind(handle);
  let isTaking = true;
  let total = 0;
  handle.useUserBuffer(received);
  handle.onread = () => {
    const before = total;
    total = handle.bytesRead;
    // Too long if Node's HTTP parser has read from the handle meanwhile. The stream knows the right length by itself.
    const bytes = received.subarray(0, total - before);
    if (isTaking && bytes.length > 0) {
      isTaking = take(bytes);
      if (isTaking) return;
    }
    toStream(new Uint8Array(bytes).buffer);
  };
}

/** Returns how many bytes the kernel has taken. Never waits, because the descriptor is non-blocking. */
function tryWrite(fd: number, text: string): number {
  try {
    return writeSync(fd, text, null, 'latin1');
  } catch {
    // The stream tries again: it waits for room, or reports the broken connection.
    return 0;
  }
}
