import { maxHeaderSize, STATUS_CODES, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { badRequest, errorBody, HttpError } from '@quorate/http';
import { overloaded, RequestMemory, type NodeBudget } from '@quorate/services';
import type { FastifyRequest } from 'fastify';

/** The objects of a request that waits for its turn. */
const WAITING_REQUEST_BYTES = 4 * 1024;
/** Requests behind a refusal that a connection keeps. One read can have thousands, and the parser takes them all. */
const MAX_UNRESERVED = 16;
const noRoom = rawAnswer(overloaded);

/**
 * Handles the requests of one connection one after another. A client may send many before it reads an answer
 * (pipelining). Nothing more is read while one of them waits, so the memory holds one answer and the requests of one read.
 * A read of a key also sees the write before it.
 */
export class Connection {
  static readonly #all = new WeakMap<Socket, Connection>();
  /** The answers that are not sent yet, oldest first. */
  readonly #unsent: ServerResponse[] = [];
  #waiting = 0;
  /** The memory that is reserved for the requests that wait. */
  #memory: RequestMemory | null = null;
  #unreserved = 0;
  #isEnding = false;
  /** Set once the connection carries another protocol, into which no HTTP may be written. */
  #endUpgraded: (() => void) | null = null;

  static of(socket: Socket): Connection {
    let connection = Connection.#all.get(socket);
    if (connection === undefined) {
      connection = new Connection(socket);
      Connection.#all.set(socket, connection);
    }
    return connection;
  }

  private constructor(private readonly socket: Socket) {
    // The server resumes the socket after each request that it has parsed.
    socket.on('resume', () => {
      if (this.#waiting > 0) this.#stopReading();
    });
    socket.once('close', () => this.#memory?.release());
  }

  /** Whether no request has arrived completely and waits for its answer. Closing it now loses no result. */
  get isIdle(): boolean {
    return !this.#unsent.some(({ req }) => req.complete);
  }

  /** Calls `start` when all earlier answers are sent. Never calls it if the connection ends before. */
  enqueue(answer: ServerResponse, budget: NodeBudget, start: () => void): void {
    if (answer.socket === null && !this.#isEnding) {
      this.#memory ??= new RequestMemory(budget);
      if (!this.#memory.resize(this.#unsent.length * WAITING_REQUEST_BYTES)) this.endWith(noRoom);
    }
    if (this.#isEnding) {
      if (++this.#unreserved > MAX_UNRESERVED) this.socket.destroy();
      this.#waiting++;
      this.#stopReading();
      return;
    }
    this.#unsent.push(answer);
    answer.on('finish', this.#forgetOldest);
    if (answer.socket !== null) {
      start();
      return;
    }
    this.#waiting++;
    this.#stopReading();
    // The server assigns the socket to an answer when the previous one has been sent.
    answer.once('socket', () => {
      if (--this.#waiting === 0) this.socket.resume();
      this.#memory?.resize((this.#waiting - this.#unreserved) * WAITING_REQUEST_BYTES);
      // Requests that wait for nothing would otherwise run without a break, and delay the heartbeats.
      setImmediate(() => {
        if (this.socket.writable) start();
      });
    });
  }

  /**
   * Ends the connection with the refusal of a broken request, after the answers to all complete requests. If the refusal
   * came earlier, the client would take it for the answer to a write that is applied.
   */
  endWith(refusal: string): void {
    if (this.#isEnding) return;
    this.#isEnding = true;
    if (this.#endUpgraded !== null) return this.#endUpgraded();
    const end = () => {
      if (this.socket.writable) this.socket.end(refusal);
    };
    const last = this.#unsent.findLast(({ req }) => req.complete);
    if (last === undefined) end();
    else last.prependOnceListener('finish', end);
  }

  /** From now on, `endWith` calls `end` in place of a response. */
  upgrade(end: () => void): void {
    this.#endUpgraded = end;
  }

  readonly #forgetOldest = (): void => void this.#unsent.shift();

  #stopReading(): void {
    // The server follows the events of the socket. `resume` is emitted a tick late, even after another `pause()`.
    if (this.socket.isPaused()) this.socket.emit('pause');
    else this.socket.pause();
  }
}

/** The whole answer to a request that is not valid HTTP or did not arrive in time. No controller receives it. */
export function answerToBroken({ code }: NodeJS.ErrnoException): string {
  return rawAnswer(brokenRequest(code));
}

/** The last answer on a connection, as it is written to the socket. */
export function rawAnswer({ status, body }: HttpError): string {
  const json = JSON.stringify(body);
  return (
    `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ''}\r\nconnection: close\r\n` +
    (status === 429 ? 'retry-after: 1\r\n' : '') +
    `content-type: application/json\r\ncontent-length: ${Buffer.byteLength(json)}\r\n\r\n${json}`
  );
}

function brokenRequest(code: string | undefined): HttpError {
  switch (code) {
    case 'HPE_HEADER_OVERFLOW': {
      const message = `The URL and the headers together are longer than ${maxHeaderSize} bytes. Nothing was changed. Shorten them.`;
      return new HttpError(431, errorBody('header-too-large', message));
    }
    case 'ERR_HTTP_REQUEST_TIMEOUT': {
      const message =
        'The node timed out while receiving the request. Nothing was changed. Send it again.';
      return new HttpError(408, errorBody('request-timeout', message, { retryable: true }));
    }
    case 'HPE_INVALID_URL':
      return badRequest('The URL has a character that must be percent-encoded.');
    default:
      return badRequest('The request is not valid HTTP/1.1.');
  }
}

/** Waits for work that may take minutes. Meanwhile, the connection is not closed for being idle. */
export async function withoutIdleTimeout<T>(
  { raw: { socket } }: FastifyRequest,
  work: Promise<T>,
): Promise<T> {
  const { timeout = 0 } = socket;
  socket.setTimeout(0);
  try {
    return await work;
  } finally {
    socket.setTimeout(timeout);
  }
}
