import { type Client, connect, QuorateError } from '@quorate/client';
import { connectDirect } from '@quorate/client/internals';
import { beforeAll, onTestFinished } from 'vitest';
import { ownNode } from '../../../libs/embed/src/client/direct-client.js';
import { openCluster } from '../../../libs/embed/src/client/test/own-nodes.js';
import type { RunningServices } from '../../../libs/embed/src/node/start-services.js';

/** Stands between a client and its nodes. To lose a request or its answer, it throws. */
type Link = <T>(route: string, send: () => Promise<T>) => Promise<T>;

/** Opens a client until the end of the test. */
export type OpenClient = (link?: Link) => Client;

const intact: Link = (_route, send) => send();

function closing(client: Client): Client {
  onTestFinished(() => client.close());
  return client;
}

/**
 * The two kinds of client that must behave alike. Each has its own cluster. Call this at the top of a file.
 * @param urls of the cluster for HTTP, once it has started
 */
export function clientKinds(urls: () => string[]): [string, OpenClient][] {
  let follower: RunningServices;
  beforeAll(async () => {
    const cluster = await openCluster();
    ({ follower } = await cluster.roles());
    return () => cluster[Symbol.asyncDispose]();
  });

  const overHttp: OpenClient = (link = intact) =>
    closing(
      connect(urls(), {
        fetch: (url, init) =>
          link(`${init.method} ${new URL(url).pathname}`, () => fetch(url, init)),
      }),
    );

  const inProcess: OpenClient = (link = intact) => {
    const own = ownNode(follower);
    const answer: typeof own.answer = (request, signal) =>
      link(`${request.method ?? 'GET'} ${request.path}`, () => own.answer(request, signal));
    return closing(connectDirect({ ...own, answer }));
  };

  return [
    ['a cluster', overHttp],
    ['a follower in this process', inProcess],
  ];
}

/** What a link throws. */
export function lost(): QuorateError {
  return new QuorateError('unreachable', 'Lost.', { outcome: 'unknown', retryable: true });
}

/** Loses the first answers of a route, such as `POST /batch`. */
export function losingAnswers(route: string, losses = 1, onLoss?: () => void): Link {
  return async (given, send) => {
    const answer = await send();
    if (given !== route || losses-- <= 0) return answer;
    onLoss?.();
    throw lost();
  };
}
