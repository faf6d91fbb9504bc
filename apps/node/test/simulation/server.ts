import type { IncomingMessage } from 'node:http';
import type { HttpAdapterHost } from '@nestjs/core';
import { clusterHeader, WatchQuery } from '@quorate/contract';
import { Log, type startServices } from '@quorate/embed/internals';
import { checked, parseQuery, type RawQuery } from '@quorate/http';
import type { RaftService } from '@quorate/nest';
import { ownContext, retryText, route } from '@quorate/services';
import { WebSocketServer } from 'ws';
import { Audit } from '../../src/access/audit.js';
import { ClusterGuard } from '../../src/cluster/cluster.guard.js';
import { ChannelReports } from '../../src/gateway/channel-reports.js';
import { ChannelGateway } from '../../src/gateway/channel.gateway.js';
import { RouterService } from '../../src/gateway/router.service.js';
import { httpErrorOf } from '../../src/http-error-of.js';
import { eventStreamHeaders } from '../../src/http/event-stream.js';
import { RequestCounter } from '../../src/metrics/request-counter.js';
import { type End, type HttpRequest, type Listener, UpgradedSocket } from './connections.js';
import type { Host } from './virtual-globals.js';

type NodeServices = ReturnType<typeof startServices>;

/** What the gateway and its counter need of Fastify. The simulation has no connection limit. */
const fastify = {
  connections: { hold: () => true, release: () => undefined },
  addHook: () => undefined,
};
const http = { httpAdapter: { getInstance: () => fastify } } as unknown as HttpAdapterHost;

/**
 * The client port of a node. Channels reach the product's gateway. HTTP requests reach the product's router instead of the
 * controllers, because starting a Nest application would take longer than a whole run.
 */
export class Server implements Listener {
  readonly #sockets = new WebSocketServer({ noServer: true, autoPong: false });
  readonly #cluster: ClusterGuard;
  readonly #reports: ChannelReports;
  readonly #gateway: ChannelGateway;

  constructor(
    readonly host: Host,
    readonly services: NodeServices,
    private readonly onRequest: (kind: 'fetch' | 'channel', what: () => string) => void,
  ) {
    const raft = { node: services.node } as RaftService;
    const log = new Log(() => undefined);
    this.#cluster = new ClusterGuard(raft);
    this.#reports = new ChannelReports(raft, services.status);
    this.#gateway = new ChannelGateway(
      new RouterService(services),
      services.budget,
      null,
      http,
      this.#cluster,
      new Audit(log),
      new RequestCounter(http, null),
      log,
      this.#reports,
    );
    Object.assign(this.#gateway, { server: this.#sockets });
    this.#reports.onModuleInit();
  }

  accept(end: End): void {
    end.onMessage = (message) => {
      const request = message as HttpRequest;
      const { method, url, headers } = request;
      this.onRequest('fetch', () => `${end.peer.host.id} ${method} ${url.pathname}${url.search}`);
      if (headers.upgrade !== undefined) return this.#upgrade(end, request);
      this.#respond(end, request).catch((error: unknown) => {
        const { status, body, headers: more } = httpErrorOf(error);
        end.send({ status, headers: { ...more }, body: JSON.stringify(body) });
      });
    };
  }

  /** The steps of `RunningNode.close`, in the same order. */
  async stop(): Promise<void> {
    await this.#reports.leave();
    this.services.stop();
    await this.services.node.close();
    this.#reports.onModuleDestroy();
    this.#gateway.onModuleDestroy();
  }

  #upgrade(end: End, { method, headers }: HttpRequest): void {
    const socket = new UpgradedSocket(end);
    const request = { method, headers, socket } as unknown as IncomingMessage;
    this.#sockets.handleUpgrade(request, socket, Buffer.alloc(0), (webSocket) => {
      webSocket.on('message', (bytes: Buffer) =>
        this.onRequest('channel', () => `${end.peer.host.id} ${bytes.toString()}`),
      );
      this.#gateway.handleConnection(webSocket, request);
    });
  }

  async #respond(end: End, { method, url, headers, body }: HttpRequest): Promise<void> {
    this.#cluster.check(headers[clusterHeader]);
    const query = parseQuery(url.search.slice(1));
    if (url.pathname === '/watch') return this.#watch(end, query);
    const request = { method, path: url.pathname, query, body };
    const context = { caller: undefined, headers, isAbandoned: () => !end.isOpen };
    const answer = await route(this.services, context, request);
    end.send({ ...answer, body: 'json' in answer ? JSON.stringify(answer.json) : answer.body });
  }

  async #watch(end: End, query: RawQuery): Promise<void> {
    const { watches } = this.services;
    const request = await watches.prepare(ownContext, checked(query, WatchQuery));
    if (!end.isOpen) return;
    const write = (text: string) => {
      end.send(Buffer.from(text));
      return true;
    };
    const watch = watches.hub.open(request, { write, end: () => end.close() });
    end.send({ status: 200, headers: eventStreamHeaders });
    write(retryText);
    end.onClose = () => watch.close();
  }
}
