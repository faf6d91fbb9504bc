import { Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { FastifyInstance, onSendHookHandler } from 'fastify';
import { labelled } from './exposition.js';

type Counts = Record<'2xx' | '3xx' | '4xx' | '5xx', number>;

interface Route {
  readonly counts: Counts;
  readonly count: onSendHookHandler;
}

/** Counts the answers of each route by the first digit of their status, so that the number of counters is fixed. */
@Injectable()
export class RequestCounter {
  readonly #routes = new Map<string, Route>();

  constructor({ httpAdapter }: HttpAdapterHost) {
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

  /** Counts an answer on a channel like one over HTTP. */
  count(url: string, status: number): void {
    this.#routeAt(url).counts[classOf(status)]++;
  }

  #routeAt(url: string): Route {
    const known = this.#routes.get(url);
    if (known !== undefined) return known;
    const counts = { '2xx': 0, '3xx': 0, '4xx': 0, '5xx': 0 };
    const count: onSendHookHandler = (_request, { statusCode }, _payload, done) => {
      counts[classOf(statusCode)]++;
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
