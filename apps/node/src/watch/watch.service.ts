import type { ServerResponse } from 'node:http';
import {
  Inject,
  Injectable,
  type OnApplicationBootstrap,
  type OnModuleDestroy,
} from '@nestjs/common';
import type { WatchQuery } from '@quorate/contract';
import { type Config, watchLimits } from '@quorate/embed/internals';
import {
  Budget,
  KvStateMachine,
  type Watch,
  WatchHub,
  watchRequest,
  watchTickMs,
} from '@quorate/kv';
import { RaftService } from '@quorate/nest';
import type { FastifyReply } from 'fastify';
import { Tokens } from '../access/tokens.js';
import { CONFIG } from '../config/config.module.js';
import { EventStream } from './event-stream.js';

/** Connects the streams of this node with their responses, and ends them when the node may no longer serve them. */
@Injectable()
export class WatchService implements OnApplicationBootstrap, OnModuleDestroy {
  readonly hub: WatchHub;
  /** The header `Authorization` of each open stream. */
  readonly #open = new Map<Watch, string | undefined>();
  /** An election must fit into it. */
  readonly #maxStaleMs: number;
  #ticks: NodeJS.Timeout | undefined;

  constructor(
    @Inject(RaftService) private readonly raft: RaftService,
    machine: KvStateMachine,
    budget: Budget,
    @Inject(Tokens) private readonly tokens: Tokens | null,
    @Inject(CONFIG) { timing, memory }: Config,
  ) {
    this.hub = new WatchHub(
      machine,
      {
        now: () => performance.now(),
        soon: (task) => void setImmediate(task),
        appliedIndex: () => raft.node.marks.applied,
      },
      budget,
      watchLimits(memory),
    );
    this.#maxStaleMs = 2 * timing.electionMs[1];
    tokens?.onChange(() => {
      for (const watch of this.#open.keys()) this.#checkToken(watch);
    });
  }

  onApplicationBootstrap(): void {
    this.#ticks = setInterval(() => this.#tick(), watchTickMs);
  }

  onModuleDestroy(): void {
    clearInterval(this.#ticks);
    this.hub.stop();
  }

  /** Answers with a stream. If this rejects, nothing was sent. */
  async open(
    query: WatchQuery,
    lastEventId: string | undefined,
    reply: FastifyReply,
  ): Promise<void> {
    const request = watchRequest(query, lastEventId);
    const { node } = this.raft;
    const clusterId = await node.read(() => node.status.clusterId ?? '');
    const stream = new EventStream(reply);
    if (stream.isGone) {
      stream.end();
      return;
    }
    const watch = this.hub.open({ ...request, clusterId }, stream);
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

  /** A node that is cut off sees no changes. Its silence must not look like that of unchanged keys. */
  #tick(): void {
    if (this.#open.size === 0) return;
    const bounds = { maxStaleMs: this.#maxStaleMs, timeoutMs: watchTickMs };
    this.raft.node
      .read(() => this.hub.tick(), { consistency: 'bounded', ...bounds })
      .catch(() => this.hub.endAll('stale'));
  }
}
