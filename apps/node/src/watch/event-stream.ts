import type { OutgoingHttpHeaders } from 'node:http';
import { retryText, type WatchSink } from '@quorate/kv';
import type { FastifyReply } from 'fastify';

export const eventStreamHeaders = {
  'content-type': 'text/event-stream; charset=utf-8',
  // A proxy must neither compress nor collect the events. The second header is for nginx.
  'cache-control': 'no-store, no-transform',
  'x-accel-buffering': 'no',
};

/** A response with server-sent events. Nest's `@Sse()` does not fit: it queues events for a slow reader without limit. */
export class EventStream implements WatchSink {
  constructor(private readonly reply: FastifyReply) {}

  /** Whether the client has left already. */
  get isGone(): boolean {
    return !this.reply.request.socket.readable;
  }

  start(): void {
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

  write(text: string): boolean {
    return this.reply.raw.write(text);
  }

  end(): void {
    const response = this.reply.raw;
    // What a slow reader has not taken would stay in memory.
    if (response.writableNeedDrain) response.destroy();
    else response.end();
  }
}
