import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@quorate/client';
import { orderInRound, ownStore, startStores, type Store } from '../clusters/stores.js';
import { add, compareRates, compareStores, finish } from '../load/job-rates.js';
import { openQueue, type QueueSetup } from '../load/queues.js';
import { type Row, type Run, withRange } from '../part.js';
import { median } from '../stats.js';

const longQueue = 500_000;
const maxStartMs = 20;

/** `jobs` are measured. Half as many warm up, and half as many still wait at the end. */
const usual = { concurrency: 64, workers: 1, bytes: 256, jobs: 20_000 };
const loads = {
  'concurrency 1': { ...usual, concurrency: 1, jobs: 1500 },
  'concurrency 8': { ...usual, concurrency: 8, jobs: 6000 },
  'concurrency 64': usual,
  '4 workers': { ...usual, workers: 4 },
  'jobs of 256 KiB': { ...usual, concurrency: 8, bytes: 256 * 1024, jobs: 240 },
};

const isQuorate = ({ url }: Store) => url.startsWith('http');

function queueOn(store: Store) {
  return { ...store, library: isQuorate(store) ? 'quorate/queue' : 'BullMQ' } as const;
}

/** Measures `quorate/queue` on three nodes, beside BullMQ on Redis. */
export async function queue(run: Run): Promise<Row[]> {
  await using stack = new AsyncDisposableStack();
  const stores = await startStores(stack, run);
  const rates: Record<string, number[]> = {};
  const note = (name: string, rate: number) => (rates[name] ??= []).push(rate);
  // Otherwise the first load would meet nodes whose code is not yet optimized.
  for (const store of stores.values().filter(isQuorate)) {
    const warmUp = { ...queueOn(store), ...loads['concurrency 8'], name: 'warm-up' };
    await add(warmUp, 2 * warmUp.jobs);
    await finish(warmUp);
  }
  for (let round = 0; round < run.rounds; round++) {
    for (const [title, sizes] of Object.entries(loads)) {
      run.progress(`round ${round + 1}, ${title}`);
      for (const [storeName, store] of orderInRound(round, stores)) {
        const jobs = run.quick ? sizes.jobs / 4 : sizes.jobs;
        const load = { ...queueOn(store), ...sizes, jobs, name: `${round} ${title}` };
        const adding = await add({ ...load, concurrency: usual.concurrency }, 2 * load.jobs);
        if (sizes === usual) note(`adding: ${storeName}`, adding);
        note(`${title}: ${storeName}`, await finish(load));
        if (isQuorate(store)) await removeQueues(store);
      }
    }
  }
  const own = queueOn(ownStore(stores));
  const startMs = await idleStart({ ...own, ...usual, name: 'idle' });
  if (!run.quick) {
    run.progress(`${longQueue} waiting jobs`);
    const long = { ...own, ...usual, name: 'long' };
    await add(long, longQueue + run.rounds * 1.5 * long.jobs);
    for (let round = 0; round < run.rounds; round++) {
      note('long queue: Quorate', await finish(long));
    }
  }

  return [
    ...Object.entries(rates).map(([name, all]) => ({
      name,
      value: withRange(all, ' jobs/s'),
    })),
    ...compareStores(rates, 'adding', 0.8),
    ...Object.entries(loads).flatMap(([title, sizes]) =>
      compareStores(rates, title, sizes === usual ? 0.8 : undefined),
    ),
    ...compareRates(rates, '4 workers: Quorate', 'concurrency 64: Quorate', 1),
    ...compareRates(rates, 'long queue: Quorate', 'concurrency 64: Quorate', 0.9),
    {
      name: 'from add to the start at an idle worker, median',
      value: `${startMs.toFixed(1)} ms`,
      target: { text: `${maxStartMs} ms`, passed: startMs <= maxStartMs },
    },
  ];
}

async function removeQueues({ url }: Store): Promise<void> {
  await using db = connect(url);
  await db.removePrefix('queues/');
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
