import type { Server } from 'node:http';
import {
  Inject,
  Injectable,
  Module,
  type BeforeApplicationShutdown,
  type DynamicModule,
  type OnApplicationBootstrap,
  type OnModuleDestroy,
  type OnModuleInit,
} from '@nestjs/common';
import {
  DiscoveryModule,
  HttpAdapterHost,
  ModuleRef,
  ModulesContainer,
  type AbstractHttpAdapter,
} from '@nestjs/core';
import { Host } from '../hosts/host.js';
import { ClusterJobs } from '../jobs/cluster-jobs.js';
import { QueueWorkers } from '../jobs/queue-workers.js';
import { RAFT_OPTIONS, type Options } from '../options.js';
import { orderHooks, type HookOrder, type PlacedModules } from './hook-order.js';
import { OpenRequests } from './open-requests.js';
import { giveBackMs, StopLimit } from './stop-limit.js';

const PLACED_MODULES = Symbol('PlacedModules');

/**
 * Keeps the node open for as long as possible, but only while the providers of its state machine can be used.
 * Both `RaftModule` and `AfterDependenciesModule` call these hooks, at the places that `orderHooks` gives them.
 */
@Injectable()
class Lifecycle implements OnModuleInit, OnModuleDestroy, BeforeApplicationShutdown {
  readonly #order: HookOrder;
  readonly #limit: StopLimit;
  #requests: OpenRequests | null = null;
  /** Which of the two modules have called the last hook. Before Nest 12, a signal during `close` calls each hook again. */
  readonly #shutdownCallers = new Set<object>();
  #workersStopped: Promise<void> | null = null;
  #stopped: Promise<void> | null = null;

  constructor(
    @Inject(Host) readonly host: Host,
    @Inject(ClusterJobs) readonly jobs: ClusterJobs,
    @Inject(QueueWorkers) readonly workers: QueueWorkers,
    @Inject(HttpAdapterHost) private readonly http: {
      httpAdapter?: AbstractHttpAdapter<Server | undefined> | null;
    },
    @Inject(PLACED_MODULES) placed: PlacedModules,
    @Inject(RAFT_OPTIONS) options: Options,
    @Inject(ModulesContainer) modules: ModulesContainer,
  ) {
    this.#order = orderHooks(modules, host, placed, options);
    this.#limit = new StopLimit(host.drainMs);
  }

  async onModuleInit(): Promise<void> {
    const server = this.http.httpAdapter?.getHttpServer();
    if (server && this.host.drainMs > 0) this.#requests = new OpenRequests(server);
    if (!this.#order.opensLate) await this.host.open();
  }

  /** Comes before all `onModuleDestroy` hooks of the application, which may close what a queued job uses. */
  beginShutdown(): Promise<void> {
    this.host.announceStop();
    this.jobs.announceStop();
    return (this.#workersStopped ??= this.#stopWorkers());
  }

  async onModuleDestroy(): Promise<void> {
    await this.beginShutdown();
    if (this.#order.closesEarly) await (this.#stopped ??= this.#stop());
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.stopAfterBoth(this);
  }

  async stopAfterBoth(caller: object): Promise<void> {
    if (this.#shutdownCallers.add(caller).size === 2) await (this.#stopped ??= this.#stop());
  }

  async #stopWorkers(): Promise<void> {
    const others = [...this.host.clientUsers].map(async (user) => user.stopWorkers?.());
    const stopped = Promise.all([this.workers.stop(), ...others]);
    await this.#limit.wait(stopped, this.host.drainMs + giveBackMs);
    await Promise.all(others);
  }

  async #stop(): Promise<void> {
    const users = [...this.host.clientUsers];
    for (const user of users) user.disconnect?.();
    const limit = this.#limit;
    await limit.wait(Promise.all([this.#requests?.drain(), this.jobs.ended()]), this.host.drainMs);
    await limit.wait(Promise.all(users.map((user) => user.close())));
    await this.host.close(limit.leftMs);
  }
}

/** What `RaftModule` needs for its `Lifecycle`. An application with several nodes gets separate modules for each. */
export function lifecycleParts(): Required<Pick<DynamicModule, 'imports' | 'providers'>> {
  const token = Symbol('Lifecycle');
  const lifecycleIn = (moduleRef: ModuleRef) => moduleRef.get<Lifecycle>(token, { strict: false });

  @Module({})
  class AfterDependenciesModule
    implements OnModuleInit, OnModuleDestroy, BeforeApplicationShutdown
  {
    constructor(@Inject(ModuleRef) private readonly moduleRef: ModuleRef) {}

    onModuleInit(): Promise<void> {
      return lifecycleIn(this.moduleRef).host.open();
    }

    onModuleDestroy(): Promise<void> {
      return lifecycleIn(this.moduleRef).onModuleDestroy();
    }

    beforeApplicationShutdown(): Promise<void> {
      return lifecycleIn(this.moduleRef).stopAfterBoth(this);
    }
  }

  @Module({})
  class AfterAllModule implements OnApplicationBootstrap, OnModuleDestroy {
    constructor(@Inject(ModuleRef) private readonly moduleRef: ModuleRef) {}

    onApplicationBootstrap(): void {
      lifecycleIn(this.moduleRef).jobs.isStarting = false;
      lifecycleIn(this.moduleRef).workers.start();
    }

    onModuleDestroy(): Promise<void> {
      return lifecycleIn(this.moduleRef).beginShutdown();
    }
  }

  return {
    imports: [DiscoveryModule, AfterDependenciesModule, AfterAllModule],
    providers: [
      { provide: token, useClass: Lifecycle },
      {
        provide: PLACED_MODULES,
        useValue: { later: AfterDependenciesModule, last: AfterAllModule },
      },
    ],
  };
}
