import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { connect } from '@quorate/client';
import { Program, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { all, never } from '@quorate/test-kit/promises';
import { expect, onTestFinished, test } from 'vitest';
import { queue } from './index.js';
import { startWorker } from './test/workers.js';

const script = fileURLToPath(new URL('test/survivor.mjs', import.meta.url));

async function suspend(processes: readonly (NodeProcess | Program)[], ms: number): Promise<void> {
  for (const one of processes) one.signal('SIGSTOP');
  await pause(ms);
  for (const one of processes) one.signal('SIGCONT');
}

async function restart(nodes: readonly NodeProcess[], ms: number): Promise<void> {
  await Promise.all(nodes.map((node) => node.end('SIGKILL')));
  await pause(ms);
  await Promise.all(nodes.map((node) => node.start()));
}

async function msOf(task: Promise<unknown>): Promise<number> {
  const start = performance.now();
  await task;
  return performance.now() - start;
}

test('with one attempt, no job of a surviving worker fails in outages of up to 30 s', async () => {
  await using cluster = await Cluster.start(NodeProcess, 3);
  const { nodes } = cluster;
  const urls = nodes.map(({ url }) => url).join();
  await using db = connect(urls, { timeoutMs: 120_000 });
  const jobs = queue(db, 'q');
  const runs: string[] = [];
  const workers = [1, 2, 3].map((i) => Program.node([script, urls], { name: `worker ${i}` }));
  for (const worker of workers) {
    onTestFinished(() => worker.signal('SIGKILL'));
    createInterface(worker.child.stdout!).on('line', (line) => runs.push(line));
  }
  let added = 0;
  const add = (length: number, blocksMs = 0) =>
    Promise.all(Array.from({ length }, () => jobs.add({ number: added++, blocksMs })));
  const faults: Record<string, () => Promise<unknown>> = {
    'a handler blocks for 9.5 s': () => add(1, 9500),
    'each handler blocks for 2 s': () => add(24, 2000),
    'the leader is killed': async () => restart([await cluster.settled()], 3000),
    'the majority is silent for 8 s': () => suspend(nodes.slice(1), 8000),
    'the majority is silent for 15 s': () => suspend(nodes.slice(0, 2), 15_000),
    'all nodes are down for 30 s': () => restart(nodes, 30_000),
    'all nodes are silent for 30 s, and one worker returns 7 s after the others': () =>
      Promise.all([suspend(nodes, 30_000), suspend(workers.slice(2), 37_000)]),
    'all leases end, and one worker returns 7 s after the others': () =>
      Promise.all([suspend(workers.slice(1), 15_000), suspend(workers.slice(0, 1), 22_000)]),
  };
  for (const [name, fault] of Object.entries(faults)) {
    await add(150);
    await until('all workers have jobs', async () => (await jobs.counts()).running > 16);
    await fault();
    await until(
      'all jobs have ended',
      async () => (await db.count('done/')) + (await jobs.counts()).failed === added,
    );
    expect(await all(jobs.failed()), name).toEqual([]);
  }
  expect((await all(db.list('done/'))).filter(({ value }) => value !== '1')).toEqual([]);
  expect(runs).toHaveLength(Math.ceil(added / 3));
}, 600_000);

test('in an outage, add keeps its time limit, and workers stop within theirs', async () => {
  await using cluster = await Cluster.start(NodeProcess, 1);
  await using db = connect(cluster.nodes[0]!.url, { timeoutMs: 2000 });
  const jobs = queue(db, 'q');
  const idle = startWorker(queue(db, 'idle'), never, { drainMs: 10_000 });
  const busy = startWorker(jobs, never, { drainMs: 1000 });
  await jobs.add(0);
  await until('the job starts', () => busy.seen.length > 0);
  const outage = suspend(cluster.nodes, 8000);
  const adding: Promise<number>[] = [];
  for (let id = 0; id < 100; id++) {
    adding.push(msOf(jobs.add(id, { id }).catch(() => null)));
    await pause(25);
  }
  expect.soft(await msOf(idle.stop())).toBeLessThan(500);
  expect.soft(await msOf(busy.stop())).toBeLessThan(2500);
  expect.soft(Math.max(...(await Promise.all(adding)))).toBeLessThan(2250);
  await outage;
});
