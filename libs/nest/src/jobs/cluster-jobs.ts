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

/** Minifiers assign the shortest names first, so a class name of at most this length is probably minified. */
const minifiedLength = 2;

/** Connects the methods that have `@OncePerCluster` with the cluster. */
@Injectable()
export class ClusterJobs implements OnModuleInit, OnApplicationBootstrap {
  /** True until all startup hooks have run. The scheduler registers its jobs in one of them. */
  isStarting = true;
  #jobs: readonly ScheduledJob[] = [];
  readonly #running = new Set<Promise<unknown>>();

  constructor(
    @Inject(Host) private readonly host: Host,
    @Inject(DiscoveryService) private readonly discovery: DiscoveryService,
  ) {}

  onModuleInit(): void {
    const instances = providedBy(this.discovery).map(({ instance }) => instance);
    const registries = instances.filter(isRegistry);
    const byName = new Map<string, Provided & { marked: MarkedMethod }>();
    const shared = new Set<string>();
    for (const job of scheduledMethods.findIn(this.discovery)) {
      const { instance, marked } = job;
      const name = jobName(instance, marked);
      const first = byName.get(name) ?? job;
      if (first.marked !== marked) {
        throw new Error(`Two jobs are named ${name}. Pass another name to @OncePerCluster.`);
      }
      if (Reflect.getPrototypeOf(first.instance) !== Reflect.getPrototypeOf(instance)) {
        throw new Error(
          `${first.instance.constructor.name} and ${instance.constructor.name} share the job ${name}, so each run would go to only one of them. Give each class its own method with @OncePerCluster and another name.`,
        );
      }
      byName.set(name, first);
      // Two modules that list one class have two instances, which do the same work.
      if (!first.tokens.some((token) => job.tokens.includes(token))) shared.add(name);
      const period = periodOf(name, Reflect.get(instance, marked.key) as object, registries);
      const guard = this.#guard(() => period(this.isStarting), registries.length > 0);
      marked.guards.set(instance, guard).set(identityOf(instance), guard);
    }
    this.#jobs = [...byName].map(([job, { instance, marked }]) => ({
      job,
      waitForCompletion: cronOf(Reflect.get(instance, marked.key) as object)?.waitForCompletion,
    }));
    for (const name of shared) {
      new Logger('Raft').warn(
        `Several instances of one class share the job ${name}, so each run goes to only one of them. To run all, give each its own class, with its own decorated method and job name.`,
      );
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

  /** Resolves when the runs that have begun have ended. */
  async ended(): Promise<void> {
    await Promise.allSettled(this.#running);
  }

  /** The first run may be hours away, when nobody watches the log. */
  async #check(job: ScheduledJob): Promise<void> {
    const obstacle = await this.host.obstacleTo?.(job);
    if (obstacle) new Logger('Raft').error(`The job ${job.job} cannot run. ${obstacle}`);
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

/** Detects minification: this class has another name after a minifier has processed this library. */
class NameProbe extends Error {}

/**
 * The name of a job in the cluster. The default has the name of its class, which a minifier may choose anew for each
 * release. Replicas of two releases would then both run the job, so that gets a warning.
 */
function jobName({ constructor }: object, { key, name }: MarkedMethod): string {
  if (name !== undefined) return name;
  const derived = `${constructor.name}.${String(key)}`;
  if (constructor.name.length <= minifiedLength || NameProbe.name !== 'NameProbe') {
    new Logger('Raft').warn(
      `The job ${derived} is named after its class, and a bundler seems to have renamed classes. If the next release has another name for it, the job runs twice while both releases are up. Name the job: @OncePerCluster('${String(key)}').`,
    );
  }
  return derived;
}

// The schedules of `@nestjs/schedule` are read without importing that package, because most applications do not have it.

interface Zone {
  readonly timeZone?: string;
  readonly utcOffset?: number;
}

interface CronOptions extends Zone {
  readonly name?: string;
  readonly cronTime: unknown;
  readonly waitForCompletion?: boolean;
}

/** A Luxon time, with its time zone. */
interface DateTime {
  toMillis(): number;
  plus(ms: number): DateTime;
}

interface CronJob {
  readonly cronTime: Zone & {
    readonly source: unknown;
    getNextDateFrom(start: DateTime): DateTime;
  };
  nextDate(): DateTime;
}

interface SchedulerRegistry {
  getCronJobs(): ReadonlyMap<string, CronJob>;
}

const registryMethods = ['getCronJobs', 'addCronJob', 'addInterval', 'addTimeout'];
/** The smallest step of a cron expression. */
const secondMs = 1000;

/**
 * Detects the registry by its methods, because a bundler renames classes. Checks the prototype, because a mock may claim to have
 * any method.
 */
function isRegistry(instance: object): instance is SchedulerRegistry {
  const prototype = Reflect.getPrototypeOf(instance);
  return prototype !== null && registryMethods.every((name) => name in prototype);
}

function cronOf(method: object): CronOptions | undefined {
  return Reflect.getMetadata('SCHEDULE_CRON_OPTIONS', method) as CronOptions | undefined;
}

/**
 * Returns a function that gives the current period of a job. Its start and end are the same at all replicas, however their
 * clocks differ, and however late a timer fires within the period.
 * @throws Error if the method has no schedule
 */
function periodOf(
  job: string,
  method: object,
  registries: readonly SchedulerRegistry[],
): (isStarting: boolean) => Period {
  const interval = Reflect.getMetadata('SCHEDULE_INTERVAL_OPTIONS', method) as
    | { timeout: number }
    | undefined;
  if (interval) {
    return () => {
      const { timeout } = interval;
      const count = Math.floor(Date.now() / timeout);
      return { job, start: Math.floor(count * timeout), end: (count + 1) * timeout };
    };
  }
  const cron = cronOf(method);
  if (!cron) throw new Error(`${job} has @OncePerCluster, so it needs @Cron or @Interval.`);
  const { cronTime, waitForCompletion } = cron;
  if (typeof cronTime !== 'string') {
    return () => ({ job, start: Number(cronTime), end: Number(cronTime) });
  }
  return (isStarting) => {
    for (const [key, one] of registries.flatMap((registry) => [...registry.getCronJobs()])) {
      if (cron.name ? key === cron.name : hasSchedule(one, cron)) {
        return { job, waitForCompletion, ...timesAround(one, Date.now()) };
      }
    }
    if (isStarting && registries.length > 0) {
      throw new Error(
        `${job} was not run, because the application is still starting, and the scheduler has not registered this job yet. Call it in main.ts, after await app.init() and await app.get(RaftService).ready(). For work at every start, use a method without @OncePerCluster.`,
      );
    }
    const fix = cron.name ? `Keep '${cron.name}' in SchedulerRegistry.` : 'Give @Cron a name.';
    const advice = registries.length === 0 ? 'Import ScheduleModule.' : fix;
    throw new Error(`${job} was not run, because no scheduler has this job. ${advice}`);
  };
}

/** The last scheduled time up to now, and the next scheduled time. The scheduler only looks forward, so the last time is searched for. */
function timesAround(cron: CronJob, now: number): { start: number; end: number } {
  const zoned = cron.nextDate();
  const nextAfter = (time: number) =>
    cron.cronTime.getNextDateFrom(zoned.plus(time - zoned.toMillis())).toMillis();
  const end = nextAfter(now);
  // The last scheduled time is after `early`, and not after `late`.
  let [early, late] = [now - secondMs, now];
  while (early > 0 && nextAfter(early) >= end) [early, late] = [2 * early - now, early];
  while (late - early > secondMs) {
    const middle = Math.floor((early + late) / 2);
    if (nextAfter(middle) < end) early = middle;
    else late = middle;
  }
  return { start: nextAfter(early), end };
}

function hasSchedule({ cronTime }: CronJob, options: CronOptions): boolean {
  return cronTime.source === options.cronTime && zoneOf(cronTime) === zoneOf(options);
}

function zoneOf({ utcOffset, timeZone }: Zone): string | number {
  return utcOffset ?? timeZone ?? Intl.DateTimeFormat().resolvedOptions().timeZone;
}
