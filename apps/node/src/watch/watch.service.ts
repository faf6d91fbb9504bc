import type { ServerResponse } from 'node:http';
import { Inject, Injectable } from '@nestjs/common';
import type { WatchQuery } from '@quorate/contract';
import { Watches } from '@quorate/embed/internals';
import type { Watch, WatchHub } from '@quorate/kv';
import type { FastifyReply } from 'fastify';
import { Tokens } from '../access/tokens.js';
import { EventStream } from './event-stream.js';

/** Connects the streams of this node with their responses, and ends them when their token is withdrawn. */
@Injectable()
export class WatchService {
  readonly hub: WatchHub;
  /** The header `Authorization` of each open stream. */
  readonly #open = new Map<Watch, string | undefined>();

  constructor(
    private readonly watches: Watches,
    @Inject(Tokens) private readonly tokens: Tokens | null,
  ) {
    this.hub = watches.hub;
    tokens?.onChange(() => {
      for (const watch of this.#open.keys()) this.#checkToken(watch);
    });
  }

  /** Answers with a stream. If this rejects, nothing was sent. */
  async open(
    query: WatchQuery,
    lastEventId: string | undefined,
    reply: FastifyReply,
  ): Promise<void> {
    const request = await this.watches.prepare(query, lastEventId);
    const stream = new EventStream(reply);
    if (stream.isGone) {
      stream.end();
      return;
    }
    const watch = this.hub.open(request, stream);
    this.#open.set(watch, reply.request.headers.authorization);
    stream.start(() => watch.drained());
    this.#follow(reply.raw, watch);
    // It may have been withdrawn during the read.
    this.#checkToken(watch);
  }

  #follow(response: ServerResponse, watch: Watch): void {
    response.on('close', () => {
      watch.close();
      this.#open.delete(watch);
    });
  }

  #checkToken(watch: Watch): void {
    if (this.tokens?.inHeader(this.#open.get(watch)) === null) watch.end('unauthorized');
  }
}
