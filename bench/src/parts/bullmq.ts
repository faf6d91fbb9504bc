import { versions } from '../clusters/peers.js';
import { startPostgres } from '../clusters/postgres.js';
import { QuorateCluster } from '../clusters/quorate.js';
import { startDefaultRedis, startRedis } from '../clusters/redis.js';
import { add, compareRates, finish } from '../load/job-rates.js';
import { openBullmq } from '../load/queues.js';
import { type Row, type Run, whole } from '../part.js';
import { median } from '../stats.js';

const usual = { concurrency: 64, workers: 1, bytes: 256, jobs: 10_000 };
const loads = {
  '1 at a time': { ...usual, concurrency: 1, jobs: 1200 },
  '64 at a time': usual,
  '4 workers': { ...usual, workers: 4 },
  'keeping 1000': { ...usual, keptJobs: 1000 },
};
/** The least share of the synced Redis's rate, for adding and for finishing. */
const targets = { '1 at a time': 0.2, '64 at a time': 0.5 };

/** Measures BullMQ on three nodes of Quorate, and on its other stores. An idle store uses next to no time. */
export async function bullmq(run: Run): Promise<Row[]> {
  await using cluster = await QuorateCluster.start(run.dir);
  await using synced = versions.Redis === null ? null : await startRedis(run.dir);
  await using plain = versions.Redis === null ? null : await startDefaultRedis(run.dir);
  await using postgres = versions.PostgreSQL === null ? null : await startPostgres(run.dir);
  const urls = {
    Quorate: await cluster.leaderUrl(),
    'synced Redis': synced?.url,
    'default Redis': plain?.url,
    PostgreSQL: postgres?.url,
  };
  const rates: Record<string, number[]> = {};
  const note = (name: string, rate: number) => (rates[name] ??= []).push(rate);
  // Otherwise the first load would meet nodes whose code is not yet optimized.
  await measure(urls.Quorate, 'warm-up', { ...usual, concurrency: 8, jobs: 2000 }, true);
  for (let round = 0; round < run.rounds; round++) {
    for (const [title, sizes] of Object.entries(loads)) {
      for (const [store, url] of Object.entries(urls)) {
        if (url === undefined) continue;
        run.progress(`round ${round + 1}, ${title}, ${store}`);
        const load = { ...sizes, jobs: run.quick ? sizes.jobs / 4 : sizes.jobs };
        const { adding, finishing } = await measure(
          url,
          `${round} ${title}`,
          load,
          title in targets,
        );
        if (adding !== null) note(`adding, ${title}: ${store}`, adding);
        note(`finishing, ${title}: ${store}`, finishing);
      }
    }
  }

  return [
    ...Object.entries(rates)
      .map(([name, all]) => ({ name, value: `${whole(median(all))} jobs/s` }))
      .toSorted((a, b) => a.name.localeCompare(b.name)),
    ...Object.entries(targets).flatMap(([title, min]) =>
      ['adding', 'finishing'].flatMap((step) =>
        compareRates(rates, `${step}, ${title}: Quorate`, `${step}, ${title}: synced Redis`, min),
      ),
    ),
    ...compareRates(rates, 'finishing, 4 workers: Quorate', 'finishing, 64 at a time: Quorate', 1),
  ];
}

/** Returns jobs per second, and removes the queue. */
async function measure(url: string, name: string, sizes: typeof usual, measuresAdding: boolean) {
  const load = { ...sizes, system: 'BullMQ', url, name } as const;
  const adding = measuresAdding ? await add(load, 2 * load.jobs) : null;
  const queue = await openBullmq(load);
  await queue.fill(2 * load.jobs);
  const finishing = await finish(load);
  await queue.jobs.obliterate({ force: true });
  await queue.close();
  return { adding, finishing };
}
