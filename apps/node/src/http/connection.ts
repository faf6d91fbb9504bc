import type { ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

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
  #isEnding = false;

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
  }

  /** Calls `start` when all earlier answers are sent. Never calls it if the connection ends before. */
  enqueue(answer: ServerResponse, start: () => void): void {
    if (this.#isEnding) {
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
      // Requests that wait for nothing would otherwise run without a break, and delay the heartbeats.
      setImmediate(() => {
        if (this.socket.writable) start();
      });
    });
  }

  /**
   * Ends the connection with the refusal of a broken request, after the answers to all complete ones. If it came
   * earlier, the client would take it for the answer to a write that is applied.
   */
  endWith(refusal: string): void {
    if (this.#isEnding) return;
    this.#isEnding = true;
    const end = () => {
      if (this.socket.writable) this.socket.end(refusal);
    };
    const last = this.#unsent.findLast(({ req }) => req.complete);
    if (last === undefined) end();
    else last.prependOnceListener('finish', end);
  }

  readonly #forgetOldest = (): void => void this.#unsent.shift();

  #stopReading(): void {
    // The server follows the events of the socket. `resume` is emitted a tick late, even after another `pause()`.
    if (this.socket.isPaused()) this.socket.emit('pause');
    else this.socket.pause();
  }
}
