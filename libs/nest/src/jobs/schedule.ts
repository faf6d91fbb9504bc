/** Reads the schedules of `@nestjs/schedule` without importing it, because most applications do not have it. */

interface Zone {
  readonly timeZone?: string;
  readonly utcOffset?: number;
}

interface CronOptions extends Zone {
  readonly name?: string;
  readonly cronTime: unknown;
}

interface CronJob {
  readonly cronTime: Zone & { readonly source: unknown };
  nextDate(): { toMillis(): number };
}

export interface SchedulerRegistry {
  getCronJobs(): ReadonlyMap<string, CronJob>;
}

export function isRegistry(instance: object): instance is SchedulerRegistry {
  return 'getCronJobs' in instance && instance.constructor.name === 'SchedulerRegistry';
}

/**
 * Returns a function that identifies the present run of a method by the time of the next one. That time is the same at all
 * replicas, however their clocks differ, and however late a timer fires within the period.
 * @throws Error if the method has no schedule
 */
export function periodOf(
  name: string,
  method: object,
  registries: readonly SchedulerRegistry[],
): () => number {
  const interval = Reflect.getMetadata('SCHEDULE_INTERVAL_OPTIONS', method) as
    | { timeout: number }
    | undefined;
  if (interval) return () => (Math.floor(Date.now() / interval.timeout) + 1) * interval.timeout;
  const cron = Reflect.getMetadata('SCHEDULE_CRON_OPTIONS', method) as CronOptions | undefined;
  if (!cron) throw new Error(`${name} has @OncePerCluster, so it needs @Cron or @Interval.`);
  if (typeof cron.cronTime !== 'string') return () => Number(cron.cronTime);
  return () => {
    for (const [key, job] of registries.flatMap((registry) => [...registry.getCronJobs()])) {
      if (cron.name ? key === cron.name : hasSchedule(job, cron)) return job.nextDate().toMillis();
    }
    throw new Error(
      `${name} was not run, because the scheduler has no such job. Give @Cron a name.`,
    );
  };
}

function hasSchedule({ cronTime }: CronJob, options: CronOptions): boolean {
  return cronTime.source === options.cronTime && zoneOf(cronTime) === zoneOf(options);
}

function zoneOf({ utcOffset, timeZone }: Zone): string | number {
  return utcOffset ?? timeZone ?? Intl.DateTimeFormat().resolvedOptions().timeZone;
}
