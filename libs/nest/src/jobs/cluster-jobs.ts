import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { DiscoveryService } from '@nestjs/core';
import type { Period } from '@quorate/raft';
import { Host } from '../hosts/host.js';
import { jobName } from './job-name.js';
import { type Guard, markedMethodsOf } from './once-per-cluster.js';
import { isRegistry, periodOf } from './schedule.js';

/** Connects the methods that have `@OncePerCluster` with the cluster. */
@Injectable()
export class ClusterJobs implements OnModuleInit {
  readonly #running = new Set<Promise<unknown>>();

  constructor(
    @Inject(Host) private readonly host: Host,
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
        const name = jobName(instance, marked);
        if ((byName.get(name) ?? marked) !== marked) {
          throw new Error(`Two jobs are named ${name}. Pass another name to @OncePerCluster.`);
        }
        byName.set(name, marked);
        const period = periodOf(name, Reflect.get(instance, marked.key) as object, registries);
        marked.guards.set(instance, this.#guard(period, registries.length > 0));
      }
    }
  }

  /** Resolves when the runs that have begun have ended. */
  async ended(): Promise<void> {
    await Promise.allSettled(this.#running);
  }

  #guard(period: () => Period, hasScheduler: boolean): Guard {
    return async (run) => {
      // A job that is due at the start fires in its constructor, just before the scheduler registers it.
      await Promise.resolve();
      // As in a unit test: there are only direct calls, and no other replica can make one.
      if (!hasScheduler && (await this.host.isAlone())) return run();
      // Leaves the run to a replica that can finish it.
      if (this.host.isStopping) return undefined;
      const running: Promise<unknown> = this.host
        .runOnce(period(), run)
        .finally(() => this.#running.delete(running));
      this.#running.add(running);
      return running;
    };
  }
}
