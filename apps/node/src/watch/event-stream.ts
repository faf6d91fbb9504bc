import type { OutgoingHttpHeaders } from 'node:http';
import { retryText, type WatchSink } from '@quorate/services';
import type { FastifyReply } from 'fastify';

export const eventStreamHeaders = {
  'content-type': 'text/event-stream; charset=utf-8',
  // A proxy must neither compress nor collect the events. The second header is for nginx.
  'cache-control': 'no-store, no-transform',
  'x-accel-buffering': 'no',
};

/** The time in which the kernel must take the rest of a stream that has ended. */
const LAST_TEXT_MS = 100;

/** A response with server-sent events. Nest's `@Sse()` does not fit: it queues events for a slow reader without limit. */
export class EventStream implements WatchSink {
  /** Pieces that the kernel has not taken yet. */
  #unwritten = 0;
  #onDrained: (() => void) | undefined;

  constructor(private readonly reply: FastifyReply) {}

  /** Whether the client has left already. */
  get isGone(): boolean {
    return !this.reply.request.socket.readable;
  }

  start(onDrained: () => void): void {
    this.#onDrained = onDrained;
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
  }

  /** The result of the response's `write` would hide up to its high-water mark of text in each stream. */
  write(text: string): boolean {
    this.#unwritten++;
    this.reply.raw.write(text, () => {
      if (--this.#unwritten === 0) this.#onDrained?.();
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
