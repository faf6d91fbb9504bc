import { Inject, Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { Token } from '@quorate/settings';
import type { FastifyInstance, onSendHookHandler } from 'fastify';
import { Tokens } from '../access/tokens.js';
import { labelled } from './exposition.js';

type Counts = Record<'2xx' | '3xx' | '4xx' | '5xx', number>;

interface Route {
  readonly counts: Counts;
  readonly count: onSendHookHandler;
}

/** Counts responses by route and status class, and by token name. No request can add a counter. */
@Injectable()
export class RequestCounter {
  readonly #routes = new Map<string, Route>();
  /** Has exactly the names in the tokens file. Each starts at 0, so that `rate()` sees its first requests. */
  #byToken = new Map<string, number>();

  constructor({ httpAdapter }: HttpAdapterHost, @Inject(Tokens) tokens: Tokens | null) {
    const updateNames = () => {
      this.#byToken = new Map(tokens?.names.map((name) => [name, this.#byToken.get(name) ?? 0]));
    };
    updateNames();
    tokens?.onChange(updateNames);

    const server = httpAdapter.getInstance<FastifyInstance>();
    // A hook for all routes would have to look up the route of each request, which takes longer than counting.
    server.addHook('onRoute', (route) => {
      const { count } = this.#routeAt(route.url);
      // The HEAD route that Fastify adds to each GET route has the hooks of that route.
      const others = [route.onSend ?? []].flat().filter((hook) => hook !== count);
      route.onSend = [count, ...others];
    });
  }

  get samples() {
    return [...this.#routes].flatMap(([route, { counts }]) =>
      Object.entries(counts).map(([status, count]) => labelled({ route, status }, count)),
    );
  }

  get tokenSamples() {
    return [...this.#byToken].map(([name, count]) => labelled({ name }, count));
  }

  /** Counts a response that bypasses Fastify's hooks: one on a channel, or a watch's stream. */
  count(url: string, status: number, token: Token | undefined): void {
    this.#add(this.#routeAt(url).counts, status, token);
  }

  #add(counts: Counts, status: number, token: Token | undefined): void {
    counts[classOf(status)]++;
    if (token === undefined) return;
    const count = this.#byToken.get(token.name);
    if (count !== undefined) this.#byToken.set(token.name, count + 1);
  }

  #routeAt(url: string): Route {
    const known = this.#routes.get(url);
    if (known !== undefined) return known;
    const counts = { '2xx': 0, '3xx': 0, '4xx': 0, '5xx': 0 };
    const count: onSendHookHandler = ({ token }, { statusCode }, _payload, done) => {
      this.#add(counts, statusCode, token);
      done();
    };
    this.#routes.set(url, { counts, count });
    return { counts, count };
  }
}

function classOf(status: number): keyof Counts {
  if (status < 300) return '2xx';
  if (status < 400) return '3xx';
  return status < 500 ? '4xx' : '5xx';
}
