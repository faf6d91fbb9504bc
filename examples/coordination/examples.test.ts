import { connect } from '@quorate/client';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { publish, settings } from './configuration.js';
import { schedule } from './scheduled-job.js';
import { discover, register } from './service-registry.js';

let node: NodeProcess;

beforeAll(async () => {
  const cluster = await Cluster.start(NodeProcess, 1);
  node = cluster.nodes[0]!;
  return () => cluster[Symbol.asyncDispose]();
});

function open(network = { isUp: true }) {
  const db = connect(node.url, {
    fetch: (url, init) =>
      network.isUp ? fetch(url, init) : Promise.reject(new TypeError('no network')),
  });
  onTestFinished(() => db.close());
  return db;
}

test('the registry lists a service only while it runs and reaches the cluster', async () => {
  const lists = discover(open(), 'api');
  const listed = (addresses: string) =>
    until(
      `the registry lists ${addresses}`,
      async () => (await lists.next()).value?.join() === addresses || null,
    );
  const network = { isUp: true };
  const [a, b] = [open(), open(network)];
  const registered = [register(a, 'api', 'a:80'), register(b, 'api', 'b:80', 1000)];
  await listed('a:80,b:80');
  network.isUp = false;
  await listed('a:80');
  network.isUp = true;
  await listed('a:80,b:80');
  await a.close();
  await listed('b:80');
  await Promise.all([b.close(), ...registered]);
});

test('the configuration reloads as a whole, skips invalid values, and outlives a restart', async () => {
  const db = open();
  const problems: string[] = [];
  const versions = settings(db, (problem) => problems.push(problem));
  expect((await versions.next()).value).toEqual({ greeting: 'hello', maxUploads: 3 });

  const next = versions.next();
  await db.set('config/maxUploads', 'many');
  expect(await until('a problem is reported', () => problems[0] ?? null)).toContain('maxUploads');
  await node.stop();
  await node.start();
  await publish(db, { maxUploads: 5, greeting: 'hi' });
  expect((await next).value).toEqual({ greeting: 'hi', maxUploads: 5 });
});

test('a job that two replicas fire at different moments runs once per tick', async () => {
  const replicas = [open(), open()];
  const work = vi.fn();
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const jobs = replicas.map((db) => schedule(db, 'report', '0 6 * * *', work));
  for (const job of jobs) {
    await job.stop();
    // With this option, a tick resolves after its claim and its work.
    job.waitForCompletion = true;
  }
  for (const day of [1, 2, 3]) {
    for (const [replica, job] of jobs.entries()) {
      vi.setSystemTime(new Date(2030, 0, day, 6, 0, 0, 1 + replica * 40));
      job.lastExecution = new Date();
      await job.fireOnTick();
    }
    expect(work).toHaveBeenCalledTimes(day);
  }
});
