import type { Socket } from 'node:net';
import { type AnswerSender, DirectReply } from './direct-reply.js';
import { type DirectRequest, RequestReader } from './request-reader.js';
import { takeShortcut, type Write } from './socket-shortcut.js';

export interface ConnectionOwner {
  readonly keepAliveSeconds: number;
  /** Answers a request. Returns false, without doing anything, for a request that Node.js has to serve. */
  answer(request: DirectRequest, reply: DirectReply): boolean;
  /** An answer with this status was sent. */
  answered(status: number): void;
  /** Node.js serves this connection from now on. */
  passOn(socket: Socket): void;
}

/**
 * A connection whose simple requests are answered directly. The first request that is not simple makes it an ordinary
 * connection of Node's HTTP server for the rest of its life.
 */
export class DirectConnection implements AnswerSender {
  readonly keepAliveSeconds: number;
  readonly #requests = new RequestReader();
  readonly #write: Write;
  /** Whether an answer is awaited, or the client has not read all of it. */
  #isBusy = false;
  #hasAnswered = false;
  #hasEnded = false;
  #isPassedOn = false;
  /** What the client has sent before it got the last answer. */
  #early: Buffer | null = null;

  constructor(
    private readonly socket: Socket,
    private readonly owner: ConnectionOwner,
  ) {
    this.keepAliveSeconds = owner.keepAliveSeconds;
    this.#write =
      takeShortcut(socket, this.#answer) ?? ((text, encoding) => socket.write(text, encoding));
    socket.on('data', this.#receive).on('end', this.#end).on('error', this.#destroy);
    // One second more, because the client may use the last moment.
    socket.on('timeout', this.#expire).setTimeout((this.keepAliveSeconds + 1) * 1000);
  }

  send(status: number, answer: string, encoding: 'latin1' | 'utf8'): void {
    this.owner.answered(status);
    this.#hasAnswered = true;
    // A client that never reads must not fill the memory with its answers.
    if (this.#write(answer, encoding)) this.#proceed();
    else this.socket.once('drain', this.#proceed);
  }

  /** Closes the connection as soon as all requests are answered. */
  close(): void {
    this.#end();
  }

  #receive = (bytes: Buffer): void => {
    if (this.#isBusy) {
      this.socket.pause();
      this.#early = this.#early === null ? bytes : Buffer.concat([this.#early, bytes]);
      return;
    }
    if (!this.#answer(bytes)) this.#passOn(bytes);
  };

  /** Returns false, without doing anything, unless the bytes are a request that can be answered directly now. */
  #answer = (bytes: Buffer): boolean => {
    if (this.#isBusy || this.#isPassedOn) return false;
    const request = this.#requests.read(bytes);
    if (request === null) return false;
    // The answer may be sent before the call returns.
    this.#isBusy = true;
    if (this.owner.answer(request, new DirectReply(request, this))) return true;
    this.#isBusy = false;
    return false;
  };

  #proceed = (): void => {
    this.#isBusy = false;
    if (this.#early !== null) this.#passOn(this.#early);
    else if (this.#hasEnded) this.socket.end();
  };

  #end = (): void => {
    this.#hasEnded = true;
    if (!this.#isBusy) this.socket.end();
  };

  #destroy = (): void => {
    this.socket.destroy();
  };

  /** Nothing was sent or received for a long time. Node.js has its own limit for a first request. */
  #expire = (): void => {
    if (this.#hasAnswered || this.#isBusy) this.#destroy();
    else this.#passOn(null);
  };

  #passOn(bytes: Buffer | null): void {
    const { socket } = this;
    this.#isPassedOn = true;
    socket.off('data', this.#receive).off('end', this.#end).off('error', this.#destroy);
    socket.off('timeout', this.#expire).setTimeout(0);
    if (bytes !== null) socket.unshift(bytes);
    this.owner.passOn(socket);
    socket.resume();
  }
}
