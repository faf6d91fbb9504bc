import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { DiscoveryService } from '@nestjs/core';
import { NodeHost } from '../lifecycle/node-host.js';
import { type Guard, markedMethodsOf } from './once-per-cluster.js';
import { isRegistry, periodOf } from './schedule.js';

/** Longer than a usual call, because a run is lost if the replica that has claimed it gives up waiting. */
const claimTimeoutMs = 30_000;

/** Connects the methods that have `@OncePerCluster` with the node. */
@Injectable()
export class ClusterJobs implements OnModuleInit {
  readonly #running = new Set<Promise<unknown>>();

  constructor(
    @Inject(NodeHost) private readonly host: NodeHost,
    @Inject(DiscoveryService) private readonly discovery: DiscoveryService,
  ) {}

  onModuleInit(): void {
    const instances = [...this.discovery.getControllers(), ...this.discovery.getProviders()]
      .map(({ instance }): unknown => instance)
      .filter((instance) => typeof instance === 'object' && instance !== null);
    const registries = instances.filter(isRegistry);
    const byName = new Map<string, unknown>();
    for (const instance of instances) {
      for (const marked of markedMethodsOf(instance)) {
        const { constructor } = instance;
        const { key, guards, name = `${constructor.name}.${String(key)}` } = marked;
        if ((byName.get(name) ?? marked) !== marked) {
          throw new Error(`Two jobs are named ${name}. Pass another name to @OncePerCluster.`);
        }
        byName.set(name, marked);
        const period = periodOf(name, Reflect.get(instance, key) as object, registries);
        // Without a scheduler, as in a unit test, there are only direct calls.
        guards.set(instance, registries.length === 0 ? (run) => run() : this.#guard(name, period));
      }
    }
  }

  /** Resolves when the runs that have begun have ended. */
  async ended(): Promise<void> {
    await Promise.allSettled(this.#running);
  }

  #guard(name: string, period: () => number): Guard {
    return (run) => {
      // Leaves the run to a replica that can finish it.
      if (this.host.isStopping) return undefined;
      const running: Promise<unknown> = this.host.node
        .once(`${name} until ${period()}`, { timeoutMs: claimTimeoutMs })
        .then((isFirst) => (isFirst ? run() : undefined))
        .finally(() => this.#running.delete(running));
      this.#running.add(running);
      return running;
    };
  }
}
