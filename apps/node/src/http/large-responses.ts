import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { HttpError } from '@quorate/http';
import {
  batchAnswer,
  hasWritten,
  overloaded,
  SMALL_REQUEST_BYTES,
  valueBytesOf,
  withoutReads,
  type Outcome,
} from '@quorate/services';
import type { FastifyReply } from 'fastify';
import { withoutIdleTimeout } from './connection.js';
import { abandoned, endIfSlow, isAbandoned, memoryOf, whenSent } from './request-memory.js';

/** The pause after encoding an answer is this many times as long as the encoding. */
const PAUSE_FACTOR = 3;

/** JSON that is not made yet. Escapes can make it six times as long as its values. */
export interface UnencodedJson {
  readonly valueBytes: number;
  readonly encode: () => string | Buffer;
}

/**
 * Sends answers that can have several MiB. Encoding a large one blocks all other requests, so a pause follows in which
 * they are handled.
 */
@Injectable()
export class LargeResponses {
  /** The pause after the last answer, until it is over. */
  #pause: Promise<void> | null = null;
  /** Until the answer that exceeds the budget has been sent. */
  #excess: Promise<void> | null = null;

  /** @throws HttpError 429 if the budget has no room, or the client has given up */
  async send(reply: FastifyReply, answer: UnencodedJson): Promise<void> {
    // Another call can end its wait first and start a new pause.
    while (this.#pause !== null && isLarge(answer)) await this.#pause;
    if (isLarge(answer) && isAbandoned(reply.request)) throw abandoned;
    const json = this.#encode(reply, answer);
    if (!memoryOf(reply.request).resize(json.length)) throw overloaded;
    send(reply, json);
  }

  /**
   * For a request that has written, whose answer must not be lost. Its values may have grown since their room was
   * reserved. So one answer at a time may exceed the budget, and others without room wait for it.
   */
  async sendWritten(reply: FastifyReply, answer: UnencodedJson): Promise<void> {
    const { request } = reply;
    let bytes = 0;
    for (;;) {
      while (this.#pause !== null && isLarge(answer)) {
        await withoutIdleTimeout(request, this.#pause);
      }
      if (this.#excess === null || bytes === 0 || memoryOf(request).resize(bytes)) {
        bytes = this.#trySend(reply, answer);
        if (bytes === 0) return;
      }
      if (this.#excess !== null) await withoutIdleTimeout(request, this.#excess);
    }
  }

  /** Returns 0, or the room that the answer needs. Its JSON is not kept meanwhile. */
  #trySend(reply: FastifyReply, answer: UnencodedJson): number {
    const json = this.#encode(reply, answer);
    if (!memoryOf(reply.request).resize(json.length) && !reply.raw.destroyed) {
      if (this.#excess !== null) return json.length;
      this.#excess = new Promise<void>((sent) => whenSent(reply, sent)).then(() => {
        this.#excess = null;
      });
    }
    send(reply, json);
    return 0;
  }

  #encode(reply: FastifyReply, answer: UnencodedJson): string | Buffer {
    if (reply.raw.destroyed) return '';
    const start = performance.now();
    const json = answer.encode();
    if (json.length <= SMALL_REQUEST_BYTES && !isLarge(answer)) return json;
    // A socket would keep a string and its bytes.
    const bytes = typeof json === 'string' ? Buffer.from(json) : json;
    this.#pause ??= this.#rest(PAUSE_FACTOR * (performance.now() - start));
    return bytes;
  }

  /** On a busy machine, the time may be over before another request was handled. So at least one turn passes, too. */
  async #rest(ms: number): Promise<void> {
    await sleep(ms);
    await nextTurn();
    this.#pause = null;
  }
}

function isLarge({ valueBytes }: UnencodedJson): boolean {
  return valueBytes > SMALL_REQUEST_BYTES;
}

function send(reply: FastifyReply, json: string | Buffer): void {
  void reply.type('application/json; charset=utf-8').send(json);
}

/** If the budget has no room for the answer, only its reads are refused. The writes are applied already. */
export async function sendBatchAnswer(
  answers: LargeResponses,
  reply: FastifyReply,
  outcomes: readonly Outcome[],
): Promise<void> {
  try {
    await answers.send(reply, answerOf(outcomes));
  } catch (error) {
    if (!(error instanceof HttpError)) throw error;
    return answers.sendWritten(reply, answerOf(withoutReads(outcomes, error)));
  }
  if (!outcomes.some(hasWritten)) endIfSlow(reply);
}

function answerOf(outcomes: readonly Outcome[]): UnencodedJson {
  return {
    valueBytes: valueBytesOf(outcomes),
    encode: () => JSON.stringify(batchAnswer(outcomes)),
  };
}
