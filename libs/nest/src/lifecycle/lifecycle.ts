import type { Server } from 'node:http';
import {
  type BeforeApplicationShutdown,
  type DynamicModule,
  Inject,
  Injectable,
  Module,
  type OnModuleDestroy,
  type OnModuleInit,
  type Type,
} from '@nestjs/common';
import {
  type AbstractHttpAdapter,
  DiscoveryModule,
  DiscoveryService,
  HttpAdapterHost,
  ModuleRef,
  ModulesContainer,
} from '@nestjs/core';
import { Host } from '../hosts/host.js';
import { ClusterJobs } from '../jobs/cluster-jobs.js';
import { type Options, RAFT_OPTIONS } from '../options.js';
import { Dependencies } from './dependencies.js';
import { OpenRequests } from './open-requests.js';

const LATER_MODULE = Symbol('AfterDependenciesModule');

/**
 * Keeps the node open for as long as possible, but only while the providers of its state machine can be used.
 *
 * Nest orders hooks by the distance of their module from the root, not by dependencies, and version 10 does not reverse
 * that order at shutdown. So two modules call these hooks: `RaftModule` is placed before all others, and
 * `AfterDependenciesModule` directly after the dependencies. In both directions, one of them precedes the dependencies.
 *
 * Nest documents only an order by imports, which cannot express this. So `distance` and the metadata in `Dependencies` are
 * used, and `test:long` runs the tests of this folder with each supported major version.
 */
@Injectable()
class Lifecycle implements OnModuleInit, OnModuleDestroy, BeforeApplicationShutdown {
  readonly #opensLate: boolean;
  readonly #closesEarly: boolean;
  #requests: OpenRequests | null = null;
  #shutdownCalls = 0;
  #stopped: Promise<void> | null = null;

  constructor(
    @Inject(Host) readonly host: Host,
    @Inject(ClusterJobs) private readonly jobs: ClusterJobs,
    @Inject(HttpAdapterHost) private readonly http: {
      httpAdapter?: AbstractHttpAdapter<Server | undefined> | null;
    },
    @Inject(LATER_MODULE) later: Type,
    @Inject(RAFT_OPTIONS) options: Options,
    @Inject(DiscoveryService) discovery: DiscoveryService,
    @Inject(ModulesContainer) modules: ModulesContainer,
  ) {
    const dependencies = new Dependencies(discovery, options);
    const starting = dependencies.distancesWith('onModuleInit');
    const ending = dependencies.distancesWith('onModuleDestroy', 'beforeApplicationShutdown');
    this.#opensLate = starting.length > 0;
    this.#closesEarly = ending.length > 0;
    // Global modules have a distance from which nothing can be subtracted.
    const nearest =
      this.#opensLate || this.#closesEarly ? Math.min(2 ** 32, ...starting, ...ending) : 0;
    for (const module of modules.values()) {
      if (module.providers.get(Host)?.instance === host) module.distance = Infinity;
      if (module.metatype === later) module.distance = nearest - 0.5;
    }
  }

  async onModuleInit(): Promise<void> {
    const server = this.http.httpAdapter?.getHttpServer();
    if (server && this.host.drainMs > 0) this.#requests = new OpenRequests(server);
    if (!this.#opensLate) await this.host.open();
  }

  async onModuleDestroy(): Promise<void> {
    this.host.isStopping = true;
    if (this.#closesEarly) await (this.#stopped ??= this.#stop());
  }

  async beforeApplicationShutdown(): Promise<void> {
    const isLaterModule = ++this.#shutdownCalls === 2;
    if (isLaterModule) await (this.#stopped ??= this.#stop());
  }

  async #stop(): Promise<void> {
    let timer: NodeJS.Timeout | undefined;
    await Promise.race([
      Promise.all([this.#requests?.drain(), this.jobs.ended()]),
      new Promise((resolve) => (timer = setTimeout(resolve, this.host.drainMs))),
    ]);
    clearTimeout(timer);
    await this.host.close();
  }
}

/** What `RaftModule` needs for its `Lifecycle`. An application with several nodes gets separate modules for each. */
export function lifecycleParts(): Required<Pick<DynamicModule, 'imports' | 'providers'>> {
  const token = Symbol('Lifecycle');

  @Module({})
  class AfterDependenciesModule
    implements OnModuleInit, OnModuleDestroy, BeforeApplicationShutdown
  {
    constructor(@Inject(ModuleRef) private readonly moduleRef: ModuleRef) {}

    onModuleInit(): Promise<void> {
      return this.#lifecycle().host.open();
    }

    onModuleDestroy(): Promise<void> {
      return this.#lifecycle().onModuleDestroy();
    }

    beforeApplicationShutdown(): Promise<void> {
      return this.#lifecycle().beforeApplicationShutdown();
    }

    #lifecycle(): Lifecycle {
      return this.moduleRef.get(token, { strict: false });
    }
  }

  return {
    imports: [DiscoveryModule, AfterDependenciesModule],
    providers: [
      { provide: token, useClass: Lifecycle },
      { provide: LATER_MODULE, useValue: AfterDependenciesModule },
    ],
  };
}
