import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { startChild } from '../clusters/cluster.js';
import { QuorateCluster } from '../clusters/quorate.js';
import { orderInRound, startStores } from '../clusters/stores.js';
import { Figures } from '../figures.js';
import { longestAddMs } from '../load/job-rates.js';
import { openBullmq, type QueueSetup } from '../load/queues.js';
import { type Row, type Run, withRange } from '../part.js';
import { median } from '../stats.js';

const producerProgram = fileURLToPath(new URL('../children/queue-producer.js', import.meta.url));
const schedulerCounts = [50, 100, 150, 250, 500, 750, 1000, 1500, 2000, 3000, 4000];
const intervalMs = 1000;
const ticks = 3;
const usual = { library: 'BullMQ', name: 'q', concurrency: 64, bytes: 256 } as const;

/**
 * Measures two bursts: a read of very many jobs on Quorate, and many job schedulers that are due at
 * the same moment on each store.
 */
export async function bullmqBursts(run: Run): Promise<Row[]> {
  return [...(await largeRead(run)), ...(await schedulers(run))];
}

async function largeRead(run: Run): Promise<Row[]> {
  await using cluster = await QuorateCluster.start(run.dir);
  const setup = { ...usual, url: await cluster.leaderUrl() };
  const count = run.quick ? 20_000 : 100_000;
  run.progress(`adding ${count} jobs`);
  const queue = await openBullmq(setup);
  await queue.fill(count);
  const args = [producerProgram, JSON.stringify(setup)];
  const other = startChild('producer', process.execPath, args, {}, true);
  await once(other.child, 'message');
  const [seconds, ownMs, otherMs]: [number[], number[], number[]] = [[], [], []];
  for (let round = 1; round <= run.rounds; round++) {
    run.progress(`round ${round}, reading them`);
    other.child.send('start');
    const startedAt = performance.now();
    ownMs.push(await longestAddMs(queue, queue.jobs.getJobs('waiting', 0, count - 1, true)));
    seconds.push((performance.now() - startedAt) / 1000);
    other.child.send('stop');
    otherMs.push(Number((await once(other.child, 'message'))[0]));
  }
  await Promise.all([other.end('SIGKILL'), queue.close()]);
  return [
    { name: `getJobs of ${count} jobs`, value: withRange(seconds, ' s') },
    { name: 'the longest add meanwhile, in the same process', value: withRange(ownMs, ' ms') },
    { name: 'the longest add meanwhile, in another process', value: withRange(otherMs, ' ms') },
  ];
}

/** Raises the number of schedulers on each store until most rounds miss a run there. */
async function schedulers(run: Run): Promise<Row[]> {
  await using stack = new AsyncDisposableStack();
  const stores = await startStores(stack, run);
  const rows: Row[] = [];
  // Otherwise the first count would meet code that is not yet optimized.
  for (const store of stores.values()) await tick({ ...usual, ...store, name: 'warm-up' }, 500);
  for (const count of run.quick ? schedulerCounts.slice(0, 2) : schedulerCounts) {
    const figures = new Figures();
    for (let round = 1; round <= run.rounds; round++) {
      for (const [storeName, store] of orderInRound(round, stores)) {
        const name = `round ${round}, ${count} schedulers`;
        run.progress(`${name}, ${storeName}`);
        const { missed, latestMs } = await tick({ ...usual, ...store, name }, count);
        figures.note(missedName(count, storeName), '', missed);
        figures.note(`${count} schedulers, latest start: ${storeName}`, ' ms late', latestMs);
      }
    }
    rows.push(...figures.rows());
    for (const storeName of stores.keys()) {
      if (median(figures.roundsOf(missedName(count, storeName))) > 0) stores.delete(storeName);
    }
  }
  return rows;
}

function missedName(count: number, storeName: string): string {
  return `${count} schedulers, due each ${intervalMs} ms for ${ticks} runs, missed runs: ${storeName}`;
}

/** Runs each scheduler `ticks` times on one worker. A scheduler misses a run if its job starts after the time of that run. */
async function tick(setup: QueueSetup, count: number) {
  const queue = await openBullmq(setup);
  const startDate = Date.now() + 200 + count;
  const repeat = { every: intervalMs, startDate, limit: ticks };
  const template = { opts: { removeOnComplete: true } };
  await Promise.all(
    Array.from({ length: count }, (_, i) =>
      queue.jobs.upsertJobScheduler(`${i}`, repeat, template),
    ),
  );
  const lastDue = new Map<string | undefined, number>();
  let [runs, missed, latestMs] = [0, 0, 0];
  await new Promise<void>((resolve) => {
    queue
      .work(() => undefined)
      .on('active', ({ timestamp, opts, repeatJobKey }) => {
        const due = timestamp + (opts.delay ?? 0);
        missed +=
          Math.round((due - (lastDue.get(repeatJobKey) ?? due - intervalMs)) / intervalMs) - 1;
        lastDue.set(repeatJobKey, due);
        latestMs = Math.max(latestMs, Date.now() - due);
        if (++runs === ticks * count) resolve();
      });
  });
  await queue.close();
  return { missed, latestMs };
}
