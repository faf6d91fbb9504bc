// The schedules of `@nestjs/schedule` are read without importing that package, because most
// applications do not have it.

import { Logger } from '@nestjs/common';
import type { Period } from '@quorate/raft';
import { type CronJob, timesAround, type Zone } from './cron-times.js';

interface CronOptions extends Zone {
  readonly name?: string;
  readonly cronTime: unknown;
  readonly waitForCompletion?: boolean;
}

export interface SchedulerRegistry {
  getCronJobs(): ReadonlyMap<string, CronJob>;
  getIntervals(): readonly string[];
  getInterval(name: string): unknown;
  addInterval(name: string, timer: unknown): void;
}

interface Schedule {
  readonly waitForCompletion?: boolean | undefined;
  /**
   * The current period. Its start and end are the same at all replicas, however their clocks
   * differ, and however late a timer fires within the period. It is null if no run is due.
   */
  readonly period: (isStarting: boolean) => Period | null;
}

const registryMethods = ['getCronJobs', 'addCronJob', 'addInterval', 'addTimeout'];
/** The values of the package's `SchedulerType`. */
const [cronType, intervalType] = [1, 3];

/**
 * Detects the registry by its methods, because a bundler renames classes. Checks the prototype,
 * because a mock may claim to have any method.
 */
export function isRegistry(instance: object): instance is SchedulerRegistry {
  const prototype = Reflect.getPrototypeOf(instance);
  return prototype !== null && registryMethods.every((name) => name in prototype);
}

/**
 * The schedule that the scheduler uses for a method, which is that of its top decorator. Call this
 * before the scheduler registers its jobs.
 * @throws Error if the method has no schedule
 */
export function scheduleOf(
  job: string,
  method: object,
  registries: readonly SchedulerRegistry[],
): Schedule {
  const metadata = (key: string): unknown => Reflect.getMetadata(key, method);
  switch (metadata('SCHEDULER_TYPE')) {
    case cronType:
      return cronSchedule(job, metadata('SCHEDULE_CRON_OPTIONS') as CronOptions, registries);
    case intervalType: {
      const { timeout } = metadata('SCHEDULE_INTERVAL_OPTIONS') as { timeout: number };
      const name = metadata('SCHEDULER_NAME') as string | undefined;
      return intervalSchedule(job, { name, timeout }, registries);
    }
    default:
      throw new Error(
        `${job} has @OncePerCluster, so it needs @Cron or @Interval, and no @Timeout above them.`,
      );
  }
}

/** A timer does not reveal its interval, so the periods cannot follow a timer that was replaced. */
function intervalSchedule(
  job: string,
  { name, timeout }: { name: string | undefined; timeout: number },
  registries: readonly SchedulerRegistry[],
): Schedule {
  const changes = name === undefined ? [] : registries.map((one) => watchTimer(one, name));
  return {
    period() {
      if (changes.some((hasChanged) => hasChanged())) {
        new Logger('Raft').error(
          `The interval '${name}' was replaced or deleted in SchedulerRegistry, but the job ${job} still runs at most once in each ${timeout} ms, as its @Interval says. To change a schedule at run time, use @Cron with a name, and setTime.`,
        );
      }
      const count = Math.floor(Date.now() / timeout);
      return { job, start: Math.floor(count * timeout), end: (count + 1) * timeout };
    },
  };
}

/**
 * Returns a function that tells whether the timer with this name has changed since its last call.
 * The first timer is noted as the scheduler adds it, because a startup hook may already replace it.
 */
function watchTimer(registry: SchedulerRegistry, name: string): () => boolean {
  let last: { readonly timer: unknown } | undefined;
  const addInterval = registry.addInterval.bind(registry);
  registry.addInterval = (added, timer) => {
    addInterval(added, timer);
    if (added === name) last ??= { timer };
  };
  return () => {
    const timer = registry.getIntervals().includes(name) ? registry.getInterval(name) : null;
    if (last === undefined || last.timer === timer) return false;
    last = { timer };
    return true;
  };
}

/** Asks the registry at each run, because `setTime` changes a job's schedule. */
function cronSchedule(
  job: string,
  options: CronOptions,
  registries: readonly SchedulerRegistry[],
): Schedule {
  const { name, waitForCompletion } = options;
  return {
    waitForCompletion,
    period(isStarting) {
      for (const [key, one] of registries.flatMap((registry) => [...registry.getCronJobs()])) {
        if (name ? key === name : hasSchedule(one, options)) {
          const times = timesAround(one, Date.now());
          return times && { job, waitForCompletion, ...times };
        }
      }
      if (isStarting && registries.length > 0) {
        throw new Error(
          `${job} was not run, because the application is still starting, and the scheduler has not registered this job yet. Call it in main.ts, after await app.init() and await app.get(RaftService).ready(). For work at every start, use a method without @OncePerCluster.`,
        );
      }
      const fix = name ? `Keep '${name}' in SchedulerRegistry.` : 'Give @Cron a name.';
      const advice = registries.length === 0 ? 'Import ScheduleModule.' : fix;
      throw new Error(`${job} was not run, because no scheduler has this job. ${advice}`);
    },
  };
}

function hasSchedule({ cronTime }: CronJob, options: CronOptions): boolean {
  if (cronTime.realDate) return Number(cronTime.source) === Number(options.cronTime);
  return cronTime.source === options.cronTime && zoneOf(cronTime) === zoneOf(options);
}

/** The package `cron` drops an empty time zone, as from an empty variable. */
function zoneOf({ utcOffset, timeZone }: Zone): string | number {
  const named = timeZone === '' ? undefined : timeZone;
  return utcOffset ?? named ?? Intl.DateTimeFormat().resolvedOptions().timeZone;
}
