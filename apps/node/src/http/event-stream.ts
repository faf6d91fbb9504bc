import type { OutgoingHttpHeaders } from 'node:http';
import { Catch, type ArgumentsHost } from '@nestjs/common';
import { watchProgressHeader, watchProgressMs } from '@quorate/contract';
import type { HttpError } from '@quorate/http';
import { endText, retryText, type Watch, type WatchSink } from '@quorate/services';
import type { FastifyReply } from 'fastify';
import { httpErrorOf } from '../http-error-of.js';
import { ErrorFilter } from './error-filter.js';

export const eventStreamHeaders = {
  'content-type': 'text/event-stream; charset=utf-8',
  // A proxy must neither compress nor collect the events. The second header is for nginx.
  'cache-control': 'no-store, no-transform',
  'x-accel-buffering': 'no',
  [watchProgressHeader]: String(watchProgressMs),
};

/** The time in which the kernel must take the rest of a stream that has ended. */
const LAST_TEXT_MS = 100;

/** A response with server-sent events. Nest's `@Sse()` does not fit: it queues events for a slow reader without limit. */
export class EventStream implements WatchSink {
  /** Pieces that the kernel has not taken yet. */
  #unwritten = 0;
  #watch: Watch | undefined;

  constructor(private readonly reply: FastifyReply) {}

  /** Whether the client has left already. */
  get isGone(): boolean {
    return !this.reply.request.socket.readable;
  }

  start(watch: Watch): void {
    this.#watch = watch;
    const {
      raw: response,
      request: { socket },
    } = this.reply.hijack();
    const headers = { ...this.reply.getHeaders(), ...eventStreamHeaders } as OutgoingHttpHeaders;
    response.writeHead(200, headers).write(retryText);
    // The server allows half-closed connections, so it would not notice that the client has left.
    const leave = () => response.destroy();
    socket.on('end', leave);
    response.on('finish', () => socket.off('end', leave));
    response.on('close', () => watch.close());
  }

  /** The result of the response's `write` would hide up to its high-water mark of text in each stream. */
  write(text: string): boolean {
    this.#unwritten++;
    this.reply.raw.write(text, () => {
      if (--this.#unwritten === 0) this.#watch?.drained();
    });
    return false;
  }

  end(): void {
    const response = this.reply.raw;
    response.end();
    // What a slow reader has not taken would stay in memory.
    const timer = setTimeout(() => response.destroy(), LAST_TEXT_MS).unref();
    response.once('close', () => clearTimeout(timer));
  }
}

@Catch()
export class EventSourceFilter extends ErrorFilter {
  override catch(error: unknown, host: ArgumentsHost): void {
    const reply = host.switchToHttp().getResponse<FastifyReply>();
    if (!answerEventSource(reply, httpErrorOf(error))) super.catch(error, host);
  }
}

/**
 * An `EventSource` gives up for good after any status but 200. So it gets a temporary error as the event `end`.
 * Returns false, and sends nothing, for another error or another client.
 */
export function answerEventSource(reply: FastifyReply, { status, body }: HttpError): boolean {
  const isTemporary = body.retryable || status === 503;
  if (!isTemporary || reply.request.headers.accept !== 'text/event-stream') return false;
  void reply
    .code(200)
    .headers(eventStreamHeaders)
    .send(retryText + endText(body));
  return true;
}
