import { once } from 'node:events';
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { freePorts } from '../../../tools/test-kit/index.mjs';
import { startChild } from '../clusters/cluster.js';
import { versions } from '../clusters/peers.js';
import { QuorateCluster } from '../clusters/quorate.js';
import { concurrency, openQueue, type QueueAddress } from '../load/queues.js';
import { type Row, type Run, whole } from '../part.js';
import { median, ratio } from '../stats.js';

const workerProgram = fileURLToPath(new URL('../children/queue-worker.js', import.meta.url));
const warmUpJobs = 10_000;
const measuredJobs = 20_000;
/** The jobs that still wait when a measurement ends. */
const shortQueue = 10_000;
const longQueue = 500_000;
const maxStartMs = 20;

/** Measures `quorate/queue` on three nodes, beside BullMQ on one Redis that syncs each write. An idle system uses next to no time. */
export async function queue(run: Run): Promise<Row[]> {
  await using cluster = await QuorateCluster.start(run.dir);
  await using redis = versions.Redis === null ? null : await startRedis(run.dir);
  const url = await cluster.leaderUrl();
  const rates: Record<string, number[]> = {};
  const note = (name: string, rate: number) => (rates[name] ??= []).push(rate);
  for (let round = 0; round < run.rounds; round++) {
    run.progress(`round ${round + 1}`);
    for (const processes of [1, 4]) {
      const name = `short-${round}-${processes}`;
      const queues: QueueAddress[] = [['Quorate', url, name]];
      if (redis !== null) queues.push(['BullMQ', redis.url, name]);
      for (const address of queues) {
        await add(address, shortQueue);
        note(`${address[0]}, adding`, await add(address, warmUpJobs + measuredJobs));
        const workers = processes === 1 ? '1 worker' : `${processes} workers`;
        note(`${address[0]}, ${workers}`, await finish(address, processes));
      }
    }
  }
  const startMs = await idleStart(['Quorate', url, 'idle']);
  run.progress(`${longQueue} waiting jobs`);
  const long: QueueAddress = ['Quorate', url, 'long'];
  await add(long, longQueue + run.rounds * (warmUpJobs + measuredJobs));
  for (let round = 0; round < run.rounds; round++) {
    note('Quorate, 1 worker, long queue', await finish(long, 1));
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
    ...compare('Quorate, 1 worker', 'BullMQ, 1 worker', 0.8),
    ...compare('Quorate, 4 workers', 'Quorate, 1 worker', 1),
    ...compare('Quorate, 1 worker, long queue', 'Quorate, 1 worker', 0.9),
    {
      name: 'from add to the start at an idle worker, median',
      value: `${startMs.toFixed(1)} ms`,
      target: { text: `${maxStartMs} ms`, passed: startMs <= maxStartMs },
    },
  ];
}

async function startRedis(parent: string): Promise<AsyncDisposable & { url: string }> {
  const [dir, port] = [await mkdtemp(join(parent, 'redis-')), await freePorts(1)];
  const settings = {
    bind: '127.0.0.1',
    port,
    dir,
    appendonly: 'yes',
    appendfsync: 'always',
    save: '',
  };
  const flags = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, `${value}`]);
  const program = startChild('redis', 'redis-server', flags);
  await program.printed('Ready to accept');
  return {
    url: `redis://127.0.0.1:${port}`,
    [Symbol.asyncDispose]: () => program.end('SIGKILL').then(() => undefined),
  };
}

/** Returns the jobs per second. */
async function add(address: QueueAddress, count: number): Promise<number> {
  const jobs = openQueue(address);
  const startedAt = performance.now();
  let left = count;
  const produce = async () => {
    while (left-- > 0) await jobs.add();
  };
  await Promise.all(Array.from({ length: concurrency }, produce));
  const rate = (count * 1000) / (performance.now() - startedAt);
  await jobs.close();
  return rate;
}

/** Returns the jobs per second of these worker processes together. */
async function finish(address: QueueAddress, processes: number): Promise<number> {
  const workers = Array.from({ length: processes }, () =>
    startChild('worker', process.execPath, [workerProgram, ...address], {}, true),
  );
  await Promise.all(workers.map(({ child }) => once(child, 'message')));
  const reach = async (goal: number) => {
    for (;;) {
      await sleep(50);
      const answers = workers.map(({ child }) => once(child, 'message'));
      for (const { child } of workers) child.send('count');
      const jobs = (await Promise.all(answers)).reduce((sum, [count]) => sum + Number(count), 0);
      if (jobs >= goal) return { jobs, ms: performance.now() };
    }
  };
  const [start, end] = [await reach(warmUpJobs), await reach(warmUpJobs + measuredJobs)];
  await Promise.all(workers.map((worker) => worker.end('SIGKILL')));
  return ((end.jobs - start.jobs) * 1000) / (end.ms - start.ms);
}

async function idleStart(address: QueueAddress): Promise<number> {
  const [producer, worker] = [openQueue(address), openQueue(address)];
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
