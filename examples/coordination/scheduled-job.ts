import { CronJob } from 'cron';
import type { Client } from 'quorate/client';

/** Runs a recurring job at most once per tick, however many replicas schedule it. */
export function schedule(db: Client, name: string, cronTime: string, work: () => unknown) {
  const job: CronJob = new CronJob(cronTime, async () => {
    if (await db.once(`${name}/${job.nextDate().toMillis()}`)) await work();
  });
  job.start();
  return job;
}
