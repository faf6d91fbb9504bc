/** Reads the schedules of `@nestjs/schedule` without importing it, because most applications do not have it. */

import type { Period } from '@quorate/raft';

interface Zone {
  readonly timeZone?: string;
  readonly utcOffset?: number;
}

interface CronOptions extends Zone {
  readonly name?: string;
  readonly cronTime: unknown;
  readonly waitForCompletion?: boolean;
}

/** A time of Luxon, with its zone. */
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

export interface SchedulerRegistry {
  getCronJobs(): ReadonlyMap<string, CronJob>;
}

const registryMethods = ['getCronJobs', 'addCronJob', 'addInterval', 'addTimeout'];
/** The smallest step of a cron expression. */
const secondMs = 1000;

/** Goes by the methods, because a bundler renames classes. Asks the prototype, because a mock may claim to have any. */
export function isRegistry(instance: object): instance is SchedulerRegistry {
  const prototype = Reflect.getPrototypeOf(instance);
  return prototype !== null && registryMethods.every((name) => name in prototype);
}

/**
 * Returns a function that gives the present period of a job. Its start and end are the same at all replicas, however their
 * clocks differ, and however late a timer fires within the period.
 * @throws Error if the method has no schedule
 */
export function periodOf(
  job: string,
  method: object,
  registries: readonly SchedulerRegistry[],
): () => Period {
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
  const cron = Reflect.getMetadata('SCHEDULE_CRON_OPTIONS', method) as CronOptions | undefined;
  if (!cron) throw new Error(`${job} has @OncePerCluster, so it needs @Cron or @Interval.`);
  const { cronTime, waitForCompletion } = cron;
  if (typeof cronTime !== 'string') {
    return () => ({ job, start: Number(cronTime), end: Number(cronTime) });
  }
  return () => {
    for (const [key, one] of registries.flatMap((registry) => [...registry.getCronJobs()])) {
      if (cron.name ? key === cron.name : hasSchedule(one, cron)) {
        return { job, waitForCompletion, ...timesAround(one, Date.now()) };
      }
    }
    const advice = registries.length === 0 ? 'Import ScheduleModule.' : 'Give @Cron a name.';
    throw new Error(`${job} was not run, because no scheduler has this job. ${advice}`);
  };
}

/** The last scheduled time up to now, and the next one. The scheduler only looks forward, so the last one is searched for. */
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
