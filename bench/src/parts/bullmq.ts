import { FlowProducer } from 'bullmq';
import { delayedNetwork, directNetwork, type Network } from '../clusters/network.js';
import { versions } from '../clusters/peers.js';
import { startPostgres } from '../clusters/postgres.js';
import { startDefaultRedis } from '../clusters/redis.js';
import { orderInRound, startStores, type Store } from '../clusters/stores.js';
import { add, compareRates, compareStores, finish } from '../load/job-rates.js';
import { openBullmq } from '../load/queues.js';
import { type Row, type Run, withRange } from '../part.js';

const usual = { concurrency: 64, workers: 1, bytes: 256, jobs: 10_000, measuresAdding: true };

type Sizes = typeof usual;
type Stores = ReadonlyMap<string, Store>;
/** The figure of each round, by the names of the load and the store. */
type Figures = Record<string, number[]>;

/** Measures BullMQ's targets on three nodes of Quorate, beside the other stores. */
export async function bullmq(run: Run): Promise<Row[]> {
  const loads = {
    '64 at a time': usual,
    '4 workers': { ...usual, workers: 4, measuresAdding: false },
  };
  const flowChildren = run.quick ? 1250 : 5000;
  const flows: Figures = {};
  const rates = await withStores(run, directNetwork, async (stores) => {
    const measured = await measureLoads(run, stores, loads);
    await inTurns(run, stores, 'a large flow', async (title, store, name) => {
      const { adding, all } = await measureFlow(store, name, flowChildren);
      note(flows, `a flow of ${flowChildren} children, until it is added: ${title}`, adding);
      note(flows, `a flow of ${flowChildren} children, until it has completed: ${title}`, all);
    });
    return measured;
  });
  const delayedLoads = { '64 at a time, 1 ms on each link': { ...usual, jobs: usual.jobs / 4 } };
  // The relay needs Linux.
  const delayedRates =
    process.platform === 'linux'
      ? await withStores(run, delayedNetwork(1), (all) => measureLoads(run, all, delayedLoads))
      : {};
  return [
    ...rowsOf({ ...rates, ...delayedRates }, ' jobs/s'),
    ...rowsOf(flows, ' s'),
    ...compareStores(rates, 'adding, 64 at a time', 0.5),
    ...compareStores(rates, 'finishing, 64 at a time', 0.4),
    ...compareRates(rates, 'finishing, 4 workers: Quorate', 'finishing, 64 at a time: Quorate', 1),
  ];
}

/** Measures more loads, also on BullMQ's other stores. */
export async function bullmqStores(run: Run): Promise<Row[]> {
  await using plain = versions.Redis === null ? null : await startDefaultRedis(run.dir);
  await using postgres = versions.PostgreSQL === null ? null : await startPostgres(run.dir);
  const others = new Map<string, Store>();
  if (plain !== null) others.set('default Redis', { url: plain.url });
  if (postgres !== null) others.set('PostgreSQL', { url: postgres.url });
  const loads = {
    '1 at a time': { ...usual, concurrency: 1, jobs: 1200 },
    '64 at a time': usual,
    'keeping 1000': { ...usual, keptJobs: 1000, measuresAdding: false },
  };
  const rates = await withStores(run, directNetwork, (stores) =>
    measureLoads(run, new Map([...stores, ...others]), loads),
  );
  return [
    ...rowsOf(rates, ' jobs/s'),
    ...compareStores(rates, 'adding, 1 at a time', 0.2),
    ...compareStores(rates, 'finishing, 1 at a time', 0.2),
  ];
}

async function withStores<T>(run: Run, network: Network, use: (stores: Stores) => Promise<T>) {
  await using stack = new AsyncDisposableStack();
  const stores = await startStores(stack, run, network);
  // Otherwise the first load would meet nodes whose code is not yet optimized.
  for (const store of stores.values()) {
    await measure(store, 'warm-up', { ...usual, concurrency: 8, jobs: run.quick ? 500 : 2000 });
  }
  return await use(stores);
}

async function measureLoads(run: Run, stores: Stores, loads: Record<string, Sizes>) {
  const rates: Figures = {};
  await inTurns(run, stores, Object.keys(loads).join(' and '), async (storeName, store, name) => {
    for (const [title, sizes] of Object.entries(loads)) {
      const load = { ...sizes, jobs: run.quick ? sizes.jobs / 4 : sizes.jobs };
      const { adding, finishing } = await measure(store, `${name} ${title}`, load);
      if (adding !== null) note(rates, `adding, ${title}: ${storeName}`, adding);
      note(rates, `finishing, ${title}: ${storeName}`, finishing);
    }
  });
  return rates;
}

/** Calls `use` for each store in each round, with the name of a new queue. */
async function inTurns(
  run: Run,
  stores: Stores,
  title: string,
  use: (storeName: string, store: Store, name: string) => Promise<void>,
): Promise<void> {
  for (let round = 1; round <= run.rounds; round++) {
    for (const [storeName, store] of orderInRound(round, stores)) {
      run.progress(`round ${round}, ${title}, ${storeName}`);
      await use(storeName, store, `round ${round}`);
    }
  }
}

/** Returns jobs per second, and removes the queue. */
async function measure(store: Store, name: string, sizes: Sizes) {
  const load = { ...sizes, ...store, library: 'BullMQ', name } as const;
  // `finish` takes one and a half times the measured jobs. The rest keeps the queue from running empty.
  const count = 1.75 * load.jobs;
  const adding = sizes.measuresAdding ? await add(load, count) : null;
  const queue = await openBullmq(load);
  await queue.fill(count);
  const finishing = await finish(load);
  await queue.jobs.obliterate({ force: true });
  await queue.close();
  return { adding, finishing };
}

/** Returns the seconds until the flow is added, and until its parent has completed. A worker in this process runs meanwhile. */
async function measureFlow(store: Store, name: string, flowChildren: number) {
  const queueName = `${name} flow`;
  const queue = await openBullmq({ ...usual, ...store, library: 'BullMQ', name: queueName });
  const flows = new FlowProducer({ connection: queue.connection });
  const opts = { removeOnComplete: true };
  const child = { name: 'child', queueName, data: { text: 'x'.repeat(usual.bytes) }, opts };
  const children = Array.from({ length: flowChildren }, () => child);
  const worker = queue.work(() => undefined);
  const completed = new Promise<void>((resolve) => {
    worker.on('completed', (job) => {
      if (job.name === 'parent') resolve();
    });
  });
  const startedAt = performance.now();
  await flows.add({ name: 'parent', queueName, children, opts });
  const adding = (performance.now() - startedAt) / 1000;
  await completed;
  const all = (performance.now() - startedAt) / 1000;
  await flows.close();
  await queue.close();
  return { adding, all };
}

function note(figures: Figures, name: string, figure: number): void {
  (figures[name] ??= []).push(figure);
}

function rowsOf(figures: Figures, unit: string): Row[] {
  return Object.entries(figures)
    .map(([name, rounds]) => ({ name, value: withRange(rounds, unit) }))
    .toSorted((a, b) => a.name.localeCompare(b.name));
}
