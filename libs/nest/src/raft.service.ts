import {
  type BeforeApplicationShutdown,
  Inject,
  Injectable,
  type OnModuleInit,
} from '@nestjs/common';
import { type BootstrapOptions, RaftError, RaftNode, type RaftNodeOptions } from '@quorate/raft';

/** Injection token of the options with which `RaftModule` opens its node. */
export const RAFT_OPTIONS = Symbol('RaftNodeOptions');

/**
 * The Raft node of an application. It opens before the application listens. It closes, and transfers its
 * leadership, before the HTTP server closes, so that open requests still get their answers.
 */
@Injectable()
export class RaftService<Result = unknown> implements OnModuleInit, BeforeApplicationShutdown {
  #node: RaftNode<Result> | null = null;

  constructor(@Inject(RAFT_OPTIONS) private readonly options: RaftNodeOptions<Result>) {}

  async onModuleInit(): Promise<void> {
    this.#node = await RaftNode.open(this.options);
  }

  async beforeApplicationShutdown(): Promise<void> {
    await this.#node?.close();
  }

  /** Available from `onApplicationBootstrap` on, and in every request. */
  get node(): RaftNode<Result> {
    if (this.#node === null) {
      throw new Error('The Raft node is not open yet. Use it from onApplicationBootstrap on.');
    }
    return this.#node;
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
    return this.node.unreadiness;
  }
}
