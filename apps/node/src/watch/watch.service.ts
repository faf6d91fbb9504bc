import type { ServerResponse } from 'node:http';
import { Inject, Injectable } from '@nestjs/common';
import { namesOf, type WatchQuery } from '@quorate/contract';
import { Watches } from '@quorate/embed/internals';
import { checkRead, mayRead, type Watch, type WatchHub } from '@quorate/services';
import type { FastifyReply } from 'fastify';
import { Tokens } from '../access/tokens.js';
import { EventStream } from './event-stream.js';

/** The header `Authorization` of a stream, and the prefixes, keys and locks that it selects. */
interface Asked {
  readonly authorization: string | undefined;
  readonly names: readonly string[];
}

/** Connects the streams of this node with their responses, and ends them when their token is withdrawn or narrowed. */
@Injectable()
export class WatchService {
  readonly hub: WatchHub;
  readonly #open = new Map<Watch, Asked>();

  constructor(
    private readonly watches: Watches,
    @Inject(Tokens) private readonly tokens: Tokens | null,
  ) {
    this.hub = watches.hub;
    tokens?.onChange(() => {
      for (const [watch, asked] of this.#open) this.#checkToken(watch, asked);
    });
  }

  /** Answers with a stream. If this rejects, nothing was sent. */
  async open(
    query: WatchQuery,
    lastEventId: string | undefined,
    reply: FastifyReply,
  ): Promise<void> {
    const { token, headers } = reply.request;
    const asked = { authorization: headers.authorization, names: namesOf(query) };
    for (const name of asked.names) checkRead(token, name);
    const request = await this.watches.prepare(query, lastEventId);
    const stream = new EventStream(reply);
    if (stream.isGone) {
      stream.end();
      return;
    }
    const watch = this.hub.open(request, stream);
    this.#open.set(watch, asked);
    stream.start(() => watch.drained());
    this.#follow(reply.raw, watch);
    // It may have changed during the read.
    this.#checkToken(watch, asked);
  }

  #follow(response: ServerResponse, watch: Watch): void {
    response.on('close', () => {
      watch.close();
      this.#open.delete(watch);
    });
  }

  #checkToken(watch: Watch, { authorization, names }: Asked): void {
    const token = this.tokens?.inHeader(authorization);
    if (token === null) watch.end('unauthorized');
    else if (!names.every((name) => mayRead(token, name))) watch.end('outside-limits');
  }
}
