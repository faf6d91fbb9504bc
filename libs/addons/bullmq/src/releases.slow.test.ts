import { connect } from '@quorate/client';
import { eventually, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { releasedEntries } from '@quorate/test-kit/released-entries';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { createBackend } from './index.js';
import { jobs, newProcess } from './test/in-process.js';

const present = { connect, createBackend };
const entries = ['quorate/client', 'quorate/bullmq'];
const released = {
  '0.4': await releasedEntries<typeof present>('7766f20a', entries),
  '0.5': await releasedEntries<typeof present>('cc114777', entries),
  '0.6': await releasedEntries<typeof present>('f7614ea0', entries),
  '0.7': await releasedEntries<typeof present>('cee4e340', entries),
  '0.8': await releasedEntries<typeof present>('7c77d63b', entries),
  '0.9': await releasedEntries<typeof present>('2b31ed1b', entries),
  '0.10': await releasedEntries<typeof present>('bc58a902', entries),
  '0.11': await releasedEntries<typeof present>('75ee1fb6', entries),
  '0.12': await releasedEntries<typeof present>('d4753903', entries),
};

let url: string;
beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  ({ url } = cluster.nodes[0]!);
  return () => cluster[Symbol.asyncDispose]();
});

function processOf(release: typeof present, prefix: string) {
  const db = release.connect(url);
  onTestFinished(() => db.close());
  return newProcess(db.withPrefix(prefix), 'q', release.createBackend);
}

it.each(['app/bullmq/', 'app/bullmq/v1/queues/bull:q/'])(
  'processes of release 0.4 share a queue with new ones, while its events give way under %s',
  async (limited) => {
    const prefix = `${limited.length}/`;
    const both = [processOf(released['0.4'], prefix), processOf(present, prefix)];
    await using db = connect(url);
    await db.setLimit(prefix + limited, '1MiB');
    const listeners = await Promise.all(both.map(({ completions }) => completions()));
    const ranIn = new Set<number>();
    for (const [i, { work }] of both.entries()) {
      const options = { removeOnComplete: { count: 0 }, limiter: { max: 1000, duration: 100 } };
      work(async () => {
        ranIn.add(i);
        await until('both releases have run a job', () => ranIn.size === 2);
        return 'x'.repeat(5000);
      }, options);
    }
    for (const { queue, hasCounts } of [...both, ...both]) {
      await queue.addBulk(jobs(70));
      await hasCounts({ waiting: 0, active: 0, failed: 0 });
    }
    for (const seen of listeners) {
      await until('all completions are announced', () => seen.length >= 280);
      expect(new Set(seen.map(([id]) => id)).size).toBe(seen.length);
    }
    await both[1]!.queue.clean(0, 0);
    await eventually(async () => {
      const { items } = await db.limits(prefix + limited);
      expect(items[0]?.usedBytes).toBeLessThan(0.7 * 1024 * 1024);
    });
    await both[0]!.queue.trimEvents(0);
    expect(await both[0]!.db.getJson('bullmq/v1/queues/bull:q/events-weight')).toBe(0);
  },
);

it('workers of releases 0.5 to 0.12 and a new one run each job once, within a limiter and a global concurrency', async () => {
  const all = [
    released['0.5'],
    released['0.6'],
    released['0.7'],
    released['0.8'],
    released['0.9'],
    released['0.10'],
    released['0.11'],
    released['0.12'],
    present,
  ].map((release) => processOf(release, 'turns/'));
  await all[0]!.queue.setGlobalConcurrency(25);
  const runs: unknown[] = [];
  const ranIn = new Set<number>();
  let [active, mostActive] = [0, 0];
  for (const [i, { work }] of all.entries()) {
    work(
      async ({ id }) => {
        runs.push(id);
        ranIn.add(i);
        mostActive = Math.max(mostActive, ++active);
        await until('each process has run a job', () => ranIn.size === all.length);
        active--;
      },
      { concurrency: 3, limiter: { max: 200, duration: 3_600_000 } },
    );
  }
  await Promise.all(all.map(({ queue }) => queue.addBulk(jobs(24))));
  await all[0]!.hasCounts({ completed: 200, active: 0, waiting: 16 });
  expect([runs.length, new Set(runs).size]).toEqual([200, 200]);
  expect(mostActive).toBeLessThanOrEqual(25);
  expect(all.flatMap(({ errors }) => errors)).toEqual([]);
});

it('release 0.5 reads and trims an event stream with a gap', async () => {
  const [old, now] = [processOf(released['0.5'], 'gap/'), processOf(present, 'gap/')];
  await now.queue.addBulk(jobs(2));
  await now.db.setLimit('bullmq/', 60_000);
  await (await now.work(null).getNextJob('a')).moveToCompleted('', 'a', false);
  expect(await now.keys('queues/bull:q/events/~')).toHaveLength(1);
  await now.db.removeLimit('bullmq/');
  const seen = await old.completions('0');
  await (await old.work(null).getNextJob('a')).moveToCompleted('', 'a', false);
  await eventually(() => expect(seen.at(-1)?.[0]).toBe('2'));
  await old.queue.trimEvents(0);
  expect(await old.keys('queues/bull:q/events/')).toEqual([]);
});
