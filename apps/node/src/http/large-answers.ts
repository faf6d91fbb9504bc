import { once } from 'node:events';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { errorBody, HttpError } from '@quorate/http';
import type { FastifyReply } from 'fastify';

/** Up to this size of all values, an answer costs about as much as that for one large key. */
export const SMALL_ANSWER_BYTES = 256 * 1024;
/** The pause after encoding an answer is this many times as long as the encoding. */
const PAUSE_FACTOR = 3;

/**
 * Sends answers of several MiB. Encoding one blocks all other requests, so a pause follows in which they are handled.
 */
export class LargeAnswers {
  #unreadBytes = 0;
  /** The pause after the last answer, until it is over. */
  #pause: Promise<void> | null = null;

  /** @param maxUnreadBytes of all answers that clients have not read yet */
  constructor(private readonly maxUnreadBytes: number) {}

  /** Whether clients have too much unread data. */
  get isFull(): boolean {
    return this.#unreadBytes > this.maxUnreadBytes;
  }

  /** @throws HttpError 429 while clients have too much unread data */
  async sendJson(reply: FastifyReply, encode: () => Buffer): Promise<void> {
    // Another call can end its wait first and start a new pause.
    while (this.#pause !== null) await this.#pause;
    // The client has closed the connection.
    if (reply.raw.destroyed) return;
    if (this.isFull) throw overloaded();
    const start = performance.now();
    const json = encode();
    this.#pause = this.#rest(PAUSE_FACTOR * (performance.now() - start));
    this.#unreadBytes += json.length;
    void once(reply.raw, 'close').then(() => (this.#unreadBytes -= json.length));
    void reply.type('application/json; charset=utf-8').send(json);
  }

  /** On a busy machine, the time may be over before another request was handled. So at least one turn passes, too. */
  async #rest(ms: number): Promise<void> {
    await sleep(ms);
    await nextTurn();
    this.#pause = null;
  }
}

function overloaded(): HttpError {
  const message =
    'Too much data is waiting for clients that read slowly. Send the request again later.';
  return new HttpError(429, errorBody('overloaded', message, { retryable: true }));
}
