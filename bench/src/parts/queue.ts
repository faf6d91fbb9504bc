import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { connect } from '@quorate/client';
import { startChild } from '../clusters/cluster.js';
import { versions } from '../clusters/peers.js';
import { QuorateCluster } from '../clusters/quorate.js';
import { startRedis } from '../clusters/redis.js';
import { openQueue, type QueueSetup } from '../load/queues.js';
import { type Row, type Run, whole } from '../part.js';
import { median, ratio } from '../stats.js';

const workerProgram = fileURLToPath(new URL('../children/queue-worker.js', import.meta.url));
const longQueue = 500_000;
const maxStartMs = 20;

/** `jobs` are measured. Half as many warm up, and half as many still wait at the end. `gain` is the target beside a8feca17. */
const usual = { concurrency: 64, workers: 1, bytes: 256, jobs: 20_000, gain: 1.4 };
const loads = {
  'concurrency 1': { ...usual, concurrency: 1, jobs: 1500, gain: 1.7 },
  'concurrency 8': { ...usual, concurrency: 8, jobs: 6000, gain: 1.7 },
  'concurrency 64': usual,
  '4 workers': { ...usual, workers: 4, gain: 1 },
  'jobs of 256 KiB': { ...usual, concurrency: 8, bytes: 256 * 1024, jobs: 240, gain: 0.9 },
};
type Load = QueueSetup & typeof usual;

/**
 * Measures `quorate/queue` on three nodes, beside BullMQ on a Redis with two replicas, all of which sync each write. The other version's
 * client uses the same nodes. An idle system uses next to no time.
 */
export async function queue(run: Run): Promise<Row[]> {
  await using cluster = await QuorateCluster.start(run.dir);
  await using redis = versions.Redis === null ? null : await startRedis(run.dir);
  const own = { system: 'Quorate', url: await cluster.leaderUrl() } as const;
  await using db = connect(own.url);
  const systems: Pick<QueueSetup, 'system' | 'url' | 'checkout'>[] = [own];
  if (run.beside !== undefined) {
    systems.push({ ...own, system: 'the other version', checkout: run.beside });
  }
  if (redis !== null) systems.push({ system: 'BullMQ', url: redis.url });
  const rates: Record<string, number[]> = {};
  const note = (name: string, rate: number) => (rates[name] ??= []).push(rate);
  // Otherwise the first system would meet nodes whose code is not yet optimized.
  const warmUp = { ...own, ...loads['concurrency 8'], name: 'warm-up' };
  await add(warmUp, 2 * warmUp.jobs);
  await finish(warmUp);
  for (let round = 0; round < run.rounds; round++) {
    for (const [title, sizes] of Object.entries(loads)) {
      run.progress(`round ${round + 1}, ${title}`);
      // A system meets the garbage that the system before it has left in the nodes.
      for (const system of round % 2 === 0 ? systems : systems.toReversed()) {
        const jobs = run.quick ? sizes.jobs / 4 : sizes.jobs;
        const load = { ...system, ...sizes, jobs, name: `${round} ${title}` };
        const adding = await add({ ...load, concurrency: usual.concurrency }, 2 * load.jobs);
        if (sizes === usual) note(`${load.system}, adding`, adding);
        note(`${load.system}, ${title}`, await finish(load));
        await db.removePrefix('queues/');
      }
    }
  }
  const startMs = await idleStart({ ...own, ...usual, name: 'idle' });
  if (!run.quick) {
    run.progress(`${longQueue} waiting jobs`);
    const long = { ...own, ...usual, name: 'long' };
    await add(long, longQueue + run.rounds * 1.5 * long.jobs);
    for (let round = 0; round < run.rounds; round++) {
      note('Quorate, long queue', await finish(long));
    }
  }

  const compare = (name: string, other: string, min: number): Row[] => {
    const [ours, theirs] = [rates[name], rates[other]];
    if (ours === undefined || theirs === undefined) return [];
    const times = ratio(ours, theirs);
    const target = { text: `${min} times`, passed: times >= min };
    return [{ name: `${name} against ${other}`, value: `${times.toFixed(2)} times`, target }];
  };
  return [
    ...Object.entries(rates).map(([name, all]) => ({
      name,
      value: `${whole(median(all))} jobs/s`,
    })),
    ...compare('Quorate, adding', 'BullMQ, adding', 0.8),
    ...compare('Quorate, concurrency 64', 'BullMQ, concurrency 64', 0.8),
    ...compare('Quorate, adding', 'the other version, adding', 1),
    ...Object.entries(loads).flatMap(([title, { gain }]) =>
      compare(`Quorate, ${title}`, `the other version, ${title}`, gain),
    ),
    ...compare('Quorate, 4 workers', 'Quorate, concurrency 64', 1),
    ...compare('Quorate, long queue', 'Quorate, concurrency 64', 0.9),
    {
      name: 'from add to the start at an idle worker, median',
      value: `${startMs.toFixed(1)} ms`,
      target: { text: `${maxStartMs} ms`, passed: startMs <= maxStartMs },
    },
  ];
}

/** Returns the jobs per second. */
async function add(setup: QueueSetup, count: number): Promise<number> {
  const jobs = await openQueue(setup);
  const startedAt = performance.now();
  let left = count;
  const produce = async () => {
    while (left-- > 0) await jobs.add();
  };
  await Promise.all(Array.from({ length: setup.concurrency }, produce));
  const rate = (count * 1000) / (performance.now() - startedAt);
  await jobs.close();
  return rate;
}

/** Returns the jobs per second of these worker processes together. */
async function finish(load: Load): Promise<number> {
  const workers = Array.from({ length: load.workers }, () =>
    startChild('worker', process.execPath, [workerProgram, JSON.stringify(load)], {}, true),
  );
  await Promise.all(workers.map(({ child }) => once(child, 'message')));
  const reach = async (goal: number) => {
    for (;;) {
      await sleep(20);
      const answers = workers.map(({ child }) => once(child, 'message'));
      for (const { child } of workers) child.send('count');
      const jobs = (await Promise.all(answers)).reduce((sum, [count]) => sum + Number(count), 0);
      if (jobs >= goal) return { jobs, ms: performance.now() };
    }
  };
  const [start, end] = [await reach(0.5 * load.jobs), await reach(1.5 * load.jobs)];
  await Promise.all(workers.map((worker) => worker.end('SIGKILL')));
  return ((end.jobs - start.jobs) * 1000) / (end.ms - start.ms);
}

async function idleStart(setup: QueueSetup): Promise<number> {
  const [producer, worker] = [await openQueue(setup), await openQueue(setup)];
  let started: () => void = () => undefined;
  worker.work(() => started());
  const times: number[] = [];
  while (times.length < 50) {
    await sleep(100);
    const addedAt = performance.now();
    await Promise.all([new Promise<void>((resolve) => (started = resolve)), producer.add()]);
    times.push(performance.now() - addedAt);
  }
  await Promise.all([producer.close(), worker.close()]);
  return median(times);
}
