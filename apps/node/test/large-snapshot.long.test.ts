import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it } from 'vitest';

it('a snapshot is taken after 64 MiB of writes, and a killed node restores all keys from it', async () => {
  await using cluster = await Cluster.prepare(NodeProcess, 1, { RAFT_BOOTSTRAP: 'true' });
  const [node] = cluster.nodes as [NodeProcess];
  await node.start();
  await cluster.settled();
  const value = (round: number) => Buffer.alloc(1024 * 1024, round);
  for (let round = 0; round < 70; round++) {
    await success(node.fetch(`/kv/large-${round % 7}`, { method: 'PUT', body: value(round) }));
    if (round % 10 === 9) console.info(`${round + 1} MiB written`);
  }
  const snapshots = join(node.volumeDir, 'snapshots');
  await until('a snapshot exists', async () => (await readdir(snapshots)).length > 0);
  await node.end('SIGKILL');
  await node.start();
  await cluster.settled();
  expect((await node.status()).keys).toBe(7);
  for (let key = 0; key < 7; key++) {
    const answer = await node.fetch(`/kv/large-${key}`);
    expect(Buffer.from(await answer.arrayBuffer()).equals(value(63 + key))).toBe(true);
  }
});
