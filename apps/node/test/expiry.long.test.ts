import { setTimeout as pause } from 'node:timers/promises';
import type { KeyCount, LockHolder } from '@quorate/contract';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it } from 'vitest';
import { batch, newLease, send } from './coordination-requests.js';

// Time is the subject of these tests, so some of them wait for it.

const range = (length: number) => Array.from({ length }, (_, i) => i);
const keysAt = async (node: NodeProcess) =>
  (await success<KeyCount>(node.fetch('/kv?count=true'))).keys;

it.each(['their own TTL', 'full leases'])(
  '100,000 keys with %s expire together without an election',
  async (kind) => {
    await using cluster = await Cluster.start(NodeProcess, 3, quickElections);
    const leader = await cluster.settled();
    const end = performance.now() + 30_000;
    for (const group of range(100)) {
      const ttlMs = Math.ceil(end - performance.now());
      const lifetime =
        kind === 'full leases' ? { lease: await newLease(leader, ttlMs) } : { ttlMs };
      const sets = (part: number) =>
        range(100).map((i) => ({
          type: 'set',
          key: `${group}/${part}/${i}`,
          value: 'v',
          ...lifetime,
        }));
      await batch(
        leader,
        range(10).map((part) => ({ type: 'txn', then: sets(part) })),
      );
    }
    expect(await keysAt(leader)).toBe(100_000);
    const { term } = await leader.status();
    await pause(end - performance.now());
    for (const node of cluster.nodes) {
      await until('all keys have expired', async () => (await keysAt(node)) === 0);
      expect((await node.status()).term).toBe(term);
    }
    console.log(`the last key was gone ${Math.round(performance.now() - end)} ms after its time`);
  },
);

it('a TTL of 30 s ends in time although the leader changes every 2.5 s', async () => {
  await using cluster = await Cluster.start(NodeProcess, 3);
  const node = cluster.nodes[0]!;
  const sentAt = performance.now();
  const elapsedMs = () => performance.now() - sentAt;
  await success(send(node, 'PUT /kv/a?ttlMs=30000'));
  let changes = 0;
  while ((await keysAt(node)) === 1) {
    expect(elapsedMs()).toBeLessThan(31_000 + 1000 * changes);
    await pause(100);
    if (elapsedMs() < 2500 * (changes + 1)) continue;
    await success(send(node, 'POST /leadership/transfer'));
    changes++;
  }
  expect(elapsedMs()).toBeGreaterThan(30_000);
  console.log(`the key lasted ${Math.round(elapsedMs())} ms, with ${changes} leader changes`);
});

it('a leader that was stalled for two TTLs does not end a lease that was renewed elsewhere', async () => {
  await using cluster = await Cluster.start(NodeProcess, 3, quickElections);
  const stalled = await cluster.settled();
  const lease = await newLease(stalled, 4000);
  stalled.signal('SIGSTOP');
  const leader = await cluster.settled(cluster.nodes.filter((node) => node !== stalled));
  for (const second of range(10)) {
    await success(send(leader, `POST /leases/${lease}/renew`));
    if (second === 8) stalled.signal('SIGCONT');
    await pause(1000);
  }
  await success(stalled.fetch(`/leases/${lease}`));
});

it('a request waits for a lock longer than an idle connection stays open', async () => {
  await using cluster = await Cluster.start(NodeProcess, 1);
  const node = cluster.nodes[0]!;
  const acquire = async (ttlMs: number) =>
    success<LockHolder>(send(node, `POST /locks/job?lease=${await newLease(node, ttlMs)}`));
  const { token } = await acquire(70_000);
  expect((await acquire(600_000)).token).toBeGreaterThan(token);
  await failure(send(node, `PUT /kv/a?lock=job&token=${token}`), 409, 'lock-lost');
});
