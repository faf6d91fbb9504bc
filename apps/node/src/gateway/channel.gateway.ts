import type { IncomingMessage } from 'node:http';
import { Inject, type OnModuleDestroy } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { type OnGatewayConnection, WebSocketGateway, WebSocketServer } from '@nestjs/websockets';
import {
  type ChannelAnswer,
  channelPath,
  type ChannelRequest,
  helloPath,
  isCarried,
  type NodeReport,
} from '@quorate/contract';
import { Log, pause } from '@quorate/embed/internals';
import { HttpError, parseQuery } from '@quorate/http';
import {
  hasWritten,
  NodeBudget,
  noRoom,
  type Outcome,
  RenewalGroups,
  type RequestMemory,
  type RouterContext,
  SMALL_REQUEST_BYTES,
  valueBytesOf,
  withoutReads,
} from '@quorate/services';
import type { Token } from '@quorate/settings';
import type { FastifyInstance } from 'fastify';
import type { WebSocket, WebSocketServer as Server } from 'ws';
import { Audit, auditedRequest } from '../access/audit.js';
import { Tokens } from '../access/tokens.js';
import { ClusterGuard } from '../cluster/cluster.guard.js';
import { httpErrorOf } from '../http-error-of.js';
import { RequestCounter } from '../metrics/request-counter.js';
import { ChannelReports } from './channel-reports.js';
import { Channel, closeChannel } from './channel.js';
import { RouterService } from './router.service.js';

/** Makes the client fetch a large response over HTTP. On a channel, it would delay other calls, such as lease renewals. */
const tooLarge = new HttpError(noRoom.status, noRoom.error);

/** Passes channel requests to the router, with the same roles, token scopes, memory budget and audit log as over HTTP. */
@WebSocketGateway({ path: channelPath })
export class ChannelGateway implements OnGatewayConnection, OnModuleDestroy {
  @WebSocketServer() private readonly server!: Server;
  readonly #renewalGroups = new RenewalGroups(pause);

  constructor(
    private readonly router: RouterService,
    private readonly budget: NodeBudget,
    @Inject(Tokens) private readonly tokens: Tokens | null,
    private readonly http: HttpAdapterHost,
    private readonly cluster: ClusterGuard,
    private readonly audit: Audit,
    private readonly counter: RequestCounter,
    private readonly log: Log,
    private readonly reports: ChannelReports,
  ) {}

  handleConnection(socket: WebSocket, { socket: tcp, headers }: IncomingMessage): void {
    const { connections } = this.http.httpAdapter.getInstance<FastifyInstance>();
    let token = this.tokens?.inHeader(headers.authorization);
    const isAdmitted = () => (token &&= this.tokens?.present(token)) !== null;
    const push = (json: NodeReport) => {
      if (isAdmitted()) channel.push({ id: 0, status: 200, json });
      else this.reports.unsubscribe(push);
    };
    const channel = new Channel(socket, tcp, this.budget, connections, (request, memory) => {
      const { id, method, path } = request;
      // A response with only an id declines the request. The client resends it over HTTP, which reports any error.
      if (!isAdmitted()) return { id };
      if (path === helloPath && !channel.isClosed) {
        return { id, status: 200, json: this.reports.subscribe(push) };
      }
      return isCarried(method, path)
        ? this.#answer(request, memory, channel, token ?? undefined)
        : { id };
    });
    tcp.once('close', () => this.reports.unsubscribe(push));
  }

  onModuleDestroy(): void {
    for (const socket of this.server.clients) closeChannel(socket);
  }

  /** @param token undefined on a node without tokens */
  async #answer(
    { id, method, path, query: queryText, cluster, body, json }: ChannelRequest,
    memory: RequestMemory,
    channel: Channel,
    token: Token | undefined,
  ): Promise<ChannelAnswer> {
    const query = parseQuery(queryText);
    const request = auditedRequest(channel.address, method, path, query);
    request.token = token;
    const takeForRead = (bytes: number) =>
      memory.bytes + bytes > SMALL_REQUEST_BYTES ? tooLarge : memory.take(bytes);
    const context: RouterContext = {
      caller: token,
      headers: {},
      memory: method === 'GET' ? { take: takeForRead } : memory,
      renewalGroups: this.#renewalGroups,
      audit: (event) => this.audit.record(request, event),
      isAbandoned: (lock) => channel.isClosed || this.tokens?.mayStillLock(token, lock) === false,
      checkCluster: () => this.cluster.check(cluster),
      fitBatch: withoutLargeReads,
    };
    let answer: { status: number; json?: unknown };
    try {
      const answered = await this.router.route(context, { method, path, query, body, json });
      if (!('json' in answered) && answered.status !== 204) return { id };
      answer = answered;
    } catch (error) {
      if (error === tooLarge) return { id };
      const { status, body: json } = httpErrorOf(error);
      if (status === 500) this.log.failure('a request failed unexpectedly', error);
      answer = { status, json };
    }
    this.counter.count(path.replace(/\d+$/, ':id'), answer.status, token);
    return { id, status: answer.status, json: answer.json };
  }
}

/**
 * Keeps a large batch response off the channel. A batch that may have written must not be resent, so only its reads fail, and
 * the client retries those.
 * @throws tooLarge if nothing was written, so that the client resends the whole batch over HTTP
 */
function withoutLargeReads(outcomes: readonly Outcome[]): readonly Outcome[] {
  if (valueBytesOf(outcomes) <= SMALL_REQUEST_BYTES) return outcomes;
  const mayHaveWritten = (one: Outcome) =>
    hasWritten(one) || ('error' in one && one.error.outcome === 'unknown');
  if (outcomes.some(mayHaveWritten)) return withoutReads(outcomes, tooLarge);
  throw tooLarge;
}
