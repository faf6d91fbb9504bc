import {
  type BeforeApplicationShutdown,
  Inject,
  Injectable,
  type OnModuleInit,
  Optional,
} from '@nestjs/common';
import { type BootstrapOptions, RaftError, type RaftNode } from '@quorate/raft';
import { NodeHost } from './lifecycle/node-host.js';
import { type Options, RAFT_OPTIONS } from './options.js';

/** The Raft node of an application. `RaftModule` opens and closes it. Without that module, this service does. */
@Injectable()
export class RaftService<Result = unknown> implements OnModuleInit, BeforeApplicationShutdown {
  readonly #host: NodeHost;
  readonly #ownsNode: boolean;

  constructor(
    @Inject(RAFT_OPTIONS) options: Options<Result>,
    @Optional() @Inject(NodeHost) host?: NodeHost,
  ) {
    this.#host = host ?? new NodeHost(options);
    this.#ownsNode = host === undefined;
  }

  async onModuleInit(): Promise<void> {
    if (this.#ownsNode) await this.#host.open();
  }

  async beforeApplicationShutdown(): Promise<void> {
    if (this.#ownsNode) await this.#host.close();
  }

  /** Available from `onApplicationBootstrap` on, and in every request. With typed state, from `onModuleInit` on. */
  get node(): RaftNode<Result> {
    return this.#host.node as RaftNode<Result>;
  }

  /**
   * Makes this node the first member of a new cluster, unless it belongs to one already.
   * @throws RaftError `already-bootstrapped` if this node has lost its volume and a cluster still has it as a member
   */
  async bootstrapIfBlank(options?: BootstrapOptions): Promise<void> {
    try {
      await this.node.bootstrap(options);
    } catch (error) {
      const isRefused = error instanceof RaftError && error.code === 'already-bootstrapped';
      const { clusterId, lastIndex } = this.node.status;
      if (!isRefused || (clusterId === null && lastIndex === 0)) throw error;
    }
  }

  /** Why this node cannot serve requests now, for a readiness probe; null when it can. */
  get unreadiness(): string | null {
    return this.#host.isStopping ? `${this.node.status.id} is stopping.` : this.node.unreadiness;
  }
}
