import { type Client, connect, QuorateError } from '@quorate/client';
import { connectDirect } from '@quorate/client/internals';
import { isCarried, LockList } from '@quorate/contract';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { beforeAll, onTestFinished } from 'vitest';
import type { Nodes } from '../../../libs/client/dist/routing/nodes.js';
import { ownNode } from '../../../libs/embed/src/client/direct-client.js';
import { openCluster } from '../../../libs/embed/src/client/test/own-nodes.js';
import type { RunningServices } from '../../../libs/embed/src/node/start-services.js';

/** Stands between a client and its nodes. To lose a request or its answer, it throws. */
type Link = <T>(route: string, send: () => Promise<T>) => Promise<T>;

/** Opens a client until the end of the test. */
export type OpenClient = (link?: Link) => Client;

/** A busy machine can take longer than the client's default for hundreds of calls in order. */
export const patientMs = 100_000;

const intact: Link = (_route, send) => send();

function closing(client: Client): Client {
  onTestFinished(() => client.close());
  return client;
}

/**
 * The kinds of client that must behave alike. Each has its own cluster. Call this at the top of a file.
 * @param urls of the cluster for HTTP, once it has started
 */
export function clientKinds(urls: () => string[], timeoutMs = patientMs): [string, OpenClient][] {
  let follower: RunningServices;
  beforeAll(async () => {
    const cluster = await openCluster();
    ({ follower } = await cluster.roles());
    return () => cluster[Symbol.asyncDispose]();
  });

  let urlsOfChannels: string[];
  beforeAll(async () => {
    const cluster = await Cluster.start(HostedNode, 3);
    urlsOfChannels = cluster.nodes.map(({ url }) => url);
    return () => cluster[Symbol.asyncDispose]();
  });

  const overHttp: OpenClient = (link = intact) =>
    closing(
      connect(urls(), {
        timeoutMs,
        fetch: (url, init) =>
          link(`${init.method} ${new URL(url).pathname}`, () => fetch(url, init)),
      }),
    );

  const inProcess: OpenClient = (link = intact) => {
    const own = ownNode(follower);
    const answer: typeof own.answer = (request, signal) =>
      link(`${request.method ?? 'GET'} ${request.path}`, () => own.answer(request, signal));
    return closing(connectDirect({ ...own, answer }, timeoutMs));
  };

  return [
    ['a cluster over HTTP', overHttp],
    [
      'a cluster on a channel',
      (link) =>
        closing(linked(connect(urlsOfChannels, { timeoutMs }), link, { waitsForChannel: true })),
    ],
    ['a follower in this process', inProcess],
  ];
}

/** Lets each request pass the link, on its channel or not. */
export function linked(client: Client, link = intact, { waitsForChannel = false } = {}): Client {
  for (const node of (Reflect.get(client, 'nodes') as Nodes).given) {
    const json = node.json.bind(node);
    node.json = (request, schema, signal) => {
      const { method = 'GET', path } = request;
      return link(`${method} ${path}`, async () => {
        while (waitsForChannel && isCarried(method, path) && !node.hasChannel) {
          await json({ path: '/locks', query: { limit: 1 } }, LockList, signal);
        }
        return json(request, schema, signal);
      });
    };
  }
  return client;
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
