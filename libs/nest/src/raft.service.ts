import {
  type BeforeApplicationShutdown,
  Inject,
  Injectable,
  type OnModuleInit,
  Optional,
} from '@nestjs/common';
import type { Logger, ReadyOptions } from '@quorate/embed';
import { bootstrapIfBlank, untilReady } from '@quorate/embed/internals';
import { type BootstrapOptions, RaftError, type RaftNode } from '@quorate/raft';
import { Host, nestLogger } from './hosts/host.js';
import { MachineHost } from './hosts/machine-host.js';
import { type MachineOptions, RAFT_OPTIONS } from './options.js';

/** Where a `RaftService` gets its node. */
export interface NodeSource {
  readonly node: RaftNode<unknown>;
  readonly unreadiness: string | null;
  readonly logger?: Logger;
}

/** The Raft node of an application. `RaftModule` opens and closes the node. Without `RaftModule`, this service opens and closes it. */
@Injectable()
export class RaftService<Result = unknown> implements OnModuleInit, BeforeApplicationShutdown {
  readonly #source: NodeSource;
  readonly #ownHost: MachineHost | null = null;

  /** The service of a node that the caller opens and closes. */
  static of<Result>(node: RaftNode<Result>): RaftService<Result> {
    const source = {
      node: node as RaftNode<unknown>,
      get unreadiness() {
        return node.unreadiness;
      },
    };
    return new RaftService({}, source);
  }

  constructor(
    @Inject(RAFT_OPTIONS) options: MachineOptions<Result>,
    @Optional() @Inject(Host) source?: NodeSource,
  ) {
    this.#source = source ?? (this.#ownHost = new MachineHost(options));
  }

  async onModuleInit(): Promise<void> {
    await this.#ownHost?.open();
  }

  async beforeApplicationShutdown(): Promise<void> {
    await this.#ownHost?.close();
  }

  /**
   * The open node. With `store: true`, it is always available. Without the store, it is available from `onModuleInit` on, or from
   * `onApplicationBootstrap` on if you pass your own state machine.
   * @throws Error if the node is not open yet, or if the module has the option `url` and therefore no node
   */
  get node(): RaftNode<Result> {
    return this.#source.node as RaftNode<Result>;
  }

  /**
   * Makes this node the first member of a new cluster, unless it belongs to one already.
   * @throws RaftError `already-bootstrapped` if this node is blank, and a cluster that lists it makes contact within `foundingWaitMs`
   */
  async bootstrapIfBlank(options?: BootstrapOptions): Promise<void> {
    await bootstrapIfBlank(this.#source.node, options);
  }

  /**
   * Resolves when `unreadiness` is null, or when only the connection to the leader is missing. Until then, logs what it waits for.
   * With the option `url`, it resolves immediately.
   * @throws RaftError `stopped` if the node closes first; `deadline`, `aborted`
   */
  ready(options?: ReadyOptions): Promise<void> {
    return untilReady(this.#source, this.#source.logger ?? nestLogger, options);
  }

  /**
   * Leaves the cluster permanently, like `leave` of an embedded node. The application's usual shutdown drains it.
   * Your shutdown hooks run, including a delay for a load balancer.
   * @param close closes the application: `() => app.close()`
   * @throws RaftError `last-voter`, or `peer-unreachable` if the others would have no majority. The application then keeps running.
   */
  async leave(close: () => unknown): Promise<void> {
    if (this.#source instanceof Host && this.#source.leave && typeof close === 'function') {
      return this.#source.leave(close);
    }
    const message =
      'leave needs a node that RaftModule has opened, and a function that closes the application: leave(() => app.close()). Nothing was changed.';
    throw new RaftError('invalid-argument', message, { outcome: 'not-applied', retryable: false });
  }

  /** Why this replica cannot serve requests now, for a readiness probe; null when it can. */
  get unreadiness(): string | null {
    return this.#source.unreadiness;
  }
}
