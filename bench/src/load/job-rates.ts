import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { startChild } from '../clusters/cluster.js';
import { storeNames } from '../clusters/stores.js';
import { type Row, withRange } from '../part.js';
import { ratio } from '../stats.js';
import { type JobQueue, openQueue, type QueueSetup } from './queues.js';

const workerProgram = fileURLToPath(new URL('../children/queue-worker.js', import.meta.url));

interface Load extends QueueSetup {
  readonly workers: number;
  /** The number of measured jobs. Half as many warm up before them. */
  readonly jobs: number;
}

/** Returns the jobs per second. */
export async function add(setup: QueueSetup, count: number): Promise<number> {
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

/** Adds a job now and then, until the task has ended. Returns the longest time of a call. */
export async function longestAddMs(jobs: JobQueue, task: Promise<unknown>): Promise<number> {
  const ended = task.then(() => true);
  let longestMs = 0;
  do {
    const startedAt = performance.now();
    await jobs.add();
    longestMs = Math.max(longestMs, performance.now() - startedAt);
  } while (!(await Promise.race([ended, sleep(10, false)])));
  return longestMs;
}

/** Returns the jobs per second of these worker processes together. */
export async function finish(load: Load): Promise<number> {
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

/**
 * The ratio of two rates, with its target if it has one. There is no row if one of them was not
 * measured.
 */
export function compareRates(
  rates: Record<string, number[]>,
  name: string,
  other: string,
  min?: number,
): Row[] {
  const [ours, theirs] = [rates[name], rates[other]];
  if (ours === undefined || theirs === undefined) return [];
  const rounds = ours.map((rate, round) => rate / (theirs[round] ?? NaN));
  const row = { name: `${name} against ${other}`, value: withRange(rounds, ' times') };
  if (min === undefined) return [row];
  return [{ ...row, target: { text: `${min} times`, passed: ratio(ours, theirs) >= min } }];
}

/**
 * Quorate's rate of a load against that of each other store. The rates are named `LOAD: STORE`.
 * @param ofSyncedRedis the least share of the synced Redis's rate
 */
export function compareStores(
  rates: Record<string, number[]>,
  load: string,
  ofSyncedRedis?: number,
): Row[] {
  const against = (store: string, min?: number) =>
    compareRates(rates, `${load}: ${storeNames.own}`, `${load}: ${store}`, min);
  return [
    ...against(storeNames.synced, ofSyncedRedis),
    ...against(storeNames.durable),
    // Equal versions differ by up to a tenth.
    ...against(storeNames.other, 0.9),
  ];
}
