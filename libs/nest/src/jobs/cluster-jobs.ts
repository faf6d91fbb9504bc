import {
  Inject,
  Injectable,
  Logger,
  type OnApplicationBootstrap,
  type OnModuleInit,
} from '@nestjs/common';
import { DiscoveryService } from '@nestjs/core';
import type { Period } from '@quorate/raft';
import { identityOf } from '@quorate/typed/internals';
import { Host, type ScheduledJob } from '../hosts/host.js';
import { type Provided, providedBy } from './marked-methods.js';
import { scheduledMethods, type Guard, type MarkedMethod } from './once-per-cluster.js';
import { isRegistry, scheduleOf, type SchedulerRegistry } from './schedules.js';

type Job = Provided & { readonly marked: MarkedMethod };

/** Connects the methods that have `@OncePerCluster` with the cluster. */
@Injectable()
export class ClusterJobs implements OnModuleInit, OnApplicationBootstrap {
  /** True until all startup hooks have run. The scheduler registers its jobs in one of them. */
  isStarting = true;
  readonly #jobs: ScheduledJob[] = [];
  /** Each run that has begun, with a function that ends its caller's wait for the cluster. */
  readonly #running = new Map<Promise<unknown>, () => void>();

  constructor(
    @Inject(Host) private readonly host: Host,
    @Inject(DiscoveryService) private readonly discovery: DiscoveryService,
  ) {}

  onModuleInit(): void {
    const registries = providedBy(this.discovery)
      .map(({ instance }) => instance)
      .filter(isRegistry);
    const byName = new Map<string, { first: Job; guard: Guard }>();
    for (const job of scheduledMethods.findIn(this.discovery)) {
      const { instance, marked } = job;
      const add = () => ({ first: job, guard: this.#add(job, registries) });
      const known = byName.getOrInsertComputed(marked.name, add);
      checkSameWork(known.first, job);
      marked.guards.set(instance, known.guard).set(identityOf(instance), known.guard);
    }
  }

  /** The node of a custom state machine may open only after `onModuleInit`. */
  onApplicationBootstrap(): void {
    if (this.#jobs.length > 0 && !this.host.supportsJobs) {
      throw new Error(
        "@OncePerCluster could run a job twice with this state machine. Add 'once' and 'once-per-period' to its raftExtensions.features.",
      );
    }
    for (const job of this.#jobs) void this.#check(job);
  }

  /**
   * With `waitForCompletion`, the scheduler's shutdown waits for a run without a limit. From now
   * on, it waits only for the method itself. A pending claim continues, for at most `drainMs`.
   */
  announceStop(): void {
    for (const release of this.#running.values()) release();
  }

  /** Resolves when the runs that have begun have ended. */
  async ended(): Promise<void> {
    await Promise.allSettled(this.#running.keys());
  }

  /** The first run may be hours away, when nobody watches the log. */
  async #check(job: ScheduledJob): Promise<void> {
    const obstacle = await this.host.obstacleTo?.(job);
    if (obstacle) new Logger('Raft').error(`The job ${job.job} cannot run. ${obstacle}`);
  }

  #add({ instance, marked: { name, key } }: Job, registries: readonly SchedulerRegistry[]): Guard {
    const method = Reflect.get(instance, key) as object;
    const { waitForCompletion, period } = scheduleOf(name, method, registries);
    this.#jobs.push({ job: name, waitForCompletion });
    return this.#guard(() => period(this.isStarting), registries.length > 0);
  }

  #guard(period: () => Period | null, hasScheduler: boolean): Guard {
    return async (run) => {
      // A job that is due at the start fires in its constructor, just before the scheduler registers it.
      await Promise.resolve();
      // As in a unit test: there are only direct calls, and no other replica can make one.
      if (!hasScheduler && (await this.host.isAlone())) return run();
      // Leaves the run to a replica that can finish it.
      if (this.host.isStopping) return undefined;
      const current = period();
      return current === null ? undefined : this.#runOnce(current, run);
    };
  }

  #runOnce(period: Period, run: () => unknown): Promise<unknown> {
    let work: Promise<unknown> | undefined;
    const released = Promise.withResolvers<unknown>();
    const running: Promise<unknown> = this.host
      .runOnce(period, () => (work = Promise.try(run)))
      .finally(() => this.#running.delete(running));
    this.#running.set(running, () => {
      if (period.waitForCompletion !== true) return;
      if (work === undefined) running.catch((error: unknown) => new Logger('Raft').error(error));
      released.resolve(work);
    });
    return Promise.race([running, released.promise]);
  }
}

/** Two modules that list one class have two instances under one token, which do the same work. */
function checkSameWork(first: Job, other: Job): void {
  const { name } = first.marked;
  if (first.marked !== other.marked) {
    throw new Error(`Two jobs are named ${name}. Pass another name to @OncePerCluster.`);
  }
  if (Reflect.getPrototypeOf(first.instance) !== Reflect.getPrototypeOf(other.instance)) {
    throw new Error(
      `${first.instance.constructor.name} and ${other.instance.constructor.name} share the job ${name}, so each run would go to only one of them. Give each class its own method with @OncePerCluster and another name.`,
    );
  }
  if (!first.tokens.some((token) => other.tokens.includes(token))) {
    throw new Error(
      `Instances of ${first.instance.constructor.name} under different tokens share the job ${name}, so each run would go to only one of them. Give each its own class, with its own decorated method and job name. For an alias, use useExisting.`,
    );
  }
}
