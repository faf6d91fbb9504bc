import { QuorateCluster } from '../clusters/quorate.js';
import { add, finish } from '../load/job-rates.js';
import { openBullmq } from '../load/queues.js';
import type { Row, Run } from '../part.js';
import { median, ratio } from '../stats.js';

const fewJobs = 10_000;
const sizes = { concurrency: 64, workers: 1, bytes: 256, jobs: 6000 };
/** How many times as long each task may take with many jobs. */
const maxSlowdown = 1.25;
const tasks = {
  adding: 'adding 1000 jobs',
  finishing: 'finishing 1000 jobs',
  counts: 'the counts',
  page: 'the counts and the newest 10 jobs',
};
type Times = Record<keyof typeof tasks, number>;

/** Measures BullMQ on a cluster with few waiting jobs, and on one with many. An idle cluster uses next to no time. */
export async function bullmqSize(run: Run): Promise<Row[]> {
  const manyJobs = run.quick ? 100_000 : 500_000;
  await using small = await QuorateCluster.start(run.dir);
  await using large = await QuorateCluster.start(run.dir);
  const [few, many]: [Times[], Times[]] = [[], []];
  // Otherwise only the large cluster would have optimized code, from its filling.
  run.progress(`adding ${manyJobs} jobs, and warming up`);
  await measure(large, manyJobs);
  for (let i = 0; i < 2; i++) await measure(small, fewJobs);
  for (let round = 0; round < run.rounds; round++) {
    run.progress(`round ${round + 1}`);
    few.push(await measure(small, fewJobs));
    many.push(await measure(large, manyJobs));
  }
  return Object.entries(tasks).map(([task, title]) => {
    const msOf = (rounds: Times[]) => rounds.map((times) => times[task as keyof Times]);
    const slowdown = ratio(msOf(many), msOf(few));
    return {
      name: `${title}, with ${manyJobs} against ${fewJobs} waiting jobs`,
      value: `${median(msOf(many)).toFixed(1)} against ${median(msOf(few)).toFixed(1)} ms, ${slowdown.toFixed(2)} times`,
      target: { text: `at most ${maxSlowdown} times`, passed: slowdown <= maxSlowdown },
    };
  });
}

async function measure(cluster: QuorateCluster, waiting: number): Promise<Times> {
  const load = { ...sizes, library: 'BullMQ', url: await cluster.leaderUrl(), name: 'q' } as const;
  const queue = await openBullmq(load);
  await queue.fill(waiting);
  const counts = await medianMs(() => queue.jobs.getJobCounts());
  // Bull Board reads these for the first page of a state.
  const page = await medianMs(async () => {
    await queue.jobs.getJobCounts();
    await queue.jobs.getJobs('waiting', 0, 9);
  });
  await queue.close();
  const adding = 1e6 / (await add(load, load.jobs));
  return { counts, page, adding, finishing: 1e6 / (await finish(load)) };
}

async function medianMs(task: () => Promise<unknown>): Promise<number> {
  const times: number[] = [];
  while (times.length < 100) {
    const startedAt = performance.now();
    await task();
    times.push(performance.now() - startedAt);
  }
  return median(times);
}
