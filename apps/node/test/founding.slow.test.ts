import { cp, rename, rm } from 'node:fs/promises';
import { eventually, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { type ClusterNode, quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { isDeep } from '@quorate/test-kit/properties';
import { beforeAll, describe, expect, it } from 'vitest';
import { initialMembers, ready } from './listed-members.js';
import { runOffline } from './run-offline.js';

async function empty(node: ClusterNode): Promise<void> {
  await node.stop();
  await rm(node.volumeDir, { recursive: true });
}

it('no write is lost when all machines are replaced by empty ones, each as soon as the last one is ready', async () => {
  const snapshots = { RAFT_SNAPSHOT_ENTRIES: '20', RAFT_TRAILING_ENTRIES: '5' };
  // Only `test:long` kills processes and writes without a pause, which takes much processor time.
  const nodeClass = isDeep ? NodeProcess : HostedNode;
  let wantedWrites = isDeep ? Infinity : 50;
  await using cluster = await Cluster.prepare<ClusterNode>(nodeClass, 3, {
    ...snapshots,
    ...quickElections,
  });
  const { nodes } = cluster;
  const env = initialMembers(nodes);
  await Promise.all(nodes.map((node) => node.start(env)));
  await Promise.all(nodes.map(ready));
  const acknowledged: string[] = [];
  const replaced = new AbortController();
  const writers = nodes.map(async (node) => {
    for (let count = 0; !replaced.signal.aborted; count++) {
      const key = `${node.id}-${count}`;
      await eventually(() => success(node.fetch(`/kv/${key}`, { method: 'PUT', body: key })));
      acknowledged.push(key);
      await until(
        'more writes are wanted',
        () => acknowledged.length < wantedWrites || replaced.signal.aborted,
      );
    }
  });
  try {
    await until('the log is compacted', () => acknowledged.length > 40);
    for (const node of nodes) {
      await empty(node);
      await node.start(env);
      wantedWrites += 15;
      await ready(node);
    }
  } finally {
    replaced.abort();
    await Promise.all(writers);
  }
  for (const node of nodes) {
    await success(node.fetch('/kv?limit=1'));
    expect((await node.status()).keys).toBe(acknowledged.length);
  }
}, 180_000);

// Each test of this block starts with the state in which the previous one has ended.
describe('a node with RAFT_BOOTSTRAP that has lost its volume', () => {
  const bootstrap = { RAFT_BOOTSTRAP: 'true' };
  let cluster: Cluster<HostedNode>;
  let founder: HostedNode;
  let others: [HostedNode, HostedNode];
  let advice: string;
  const add = () => others[0].fetch(`/join?nodeId=n1&raftPort=${founder.raftPort}`);
  const volumeOfSecond = () => `${founder.volumeDir}.second`;

  beforeAll(async () => {
    cluster = await Cluster.start(HostedNode, 3);
    [founder, ...others] = cluster.nodes as [HostedNode, HostedNode, HostedNode];
    await success(founder.fetch('/kv/a', { method: 'PUT', body: 'first' }));
    return () => cluster[Symbol.asyncDispose]();
  });

  it('founds a second cluster while the others are down, stops serving when they return, and names the way back', async () => {
    for (const node of others) await node.stop();
    await empty(founder);
    await founder.start(bootstrap);
    await success(founder.fetch('/kv/a', { method: 'PUT', body: 'second' }));
    for (const node of others) await node.start(quickElections);
    await until('it stops serving', () => founder.output.includes('second cluster'));
    advice = (await failure(founder.fetch('/health/ready'), 503)).message;
    const steps = 'stop it, empty its volume, start it without bootstrapping (RAFT_BOOTSTRAP)';
    expect(advice).toContain(steps);
    await eventually(async () => expect(await (await add()).text()).toContain(steps));
  });

  it('founds no second cluster while the others run, and can be added again', async () => {
    await founder.stop();
    await rename(founder.volumeDir, volumeOfSecond());
    await founder.start(bootstrap);
    await failure(founder.fetch('/kv/a'), 503, 'not-bootstrapped');
    await failure(founder.fetch('/kv/b', { method: 'PUT', body: '2' }), 503, 'not-bootstrapped');
    await failure(founder.fetch('/health/ready'), 503);
    expect(founder.output).toContain('Add n1 again at one of its members');
    await eventually(() => success(add()));
    await ready(founder);
    expect(await (await founder.fetch('/kv/a')).text()).toBe('first');
  });

  it('serves its second cluster without the first only after the command that it names', async () => {
    for (const node of others) await node.stop();
    await empty(founder);
    await rename(volumeOfSecond(), founder.volumeDir);
    await founder.start(bootstrap);
    await failure(founder.fetch('/health/ready'), 503);
    await founder.stop();
    const command = /stop n1, run `quorate (.+?)`/.exec(advice)![1]!.split(' ');
    await expect(runOffline(founder, ['forget-cluster', 'another'])).rejects.toThrow(
      `Nothing was changed. Clusters that claim it: ${command[1]}`,
    );
    await runOffline(founder, command);
    await founder.start(bootstrap);
    expect(await (await founder.fetch('/kv/a')).text()).toBe('second');
  });
});

it('a rolled-back or emptied member whose cluster has no majority without it returns after the recovery that it advises', async () => {
  await using cluster = await Cluster.start(HostedNode, 2, quickElections);
  const [survivor, node] = cluster.nodes as [HostedNode, HostedNode];
  const advises = (advice: string) =>
    until(advice, async () => (await (await node.fetch('/health/ready')).text()).includes(advice));
  const image = `${node.volumeDir}.image`;
  await node.stop();
  await cp(node.volumeDir, image, { recursive: true });
  await node.start();
  await eventually(() => success(survivor.fetch('/set?key=a&value=1')));
  await empty(node);
  await rename(image, node.volumeDir);
  await until('no leader', async () => (await survivor.status()).leader === null);
  await node.start();
  await advises('recover the cluster from the member with the most recent log');
  expect((await node.status()).rolledBack).toEqual(['n2']);
  await until('a log line', () => node.output.includes('was rolled back'));

  await empty(node);
  await node.start(initialMembers([node]));
  await advises('recover the cluster from one of them');
  await survivor.stop();
  await runOffline(survivor, ['recover', '--reason', 'no majority']);
  await survivor.start();
  await success(survivor.fetch(`/join?nodeId=n2&raftPort=${node.raftPort}`));
  await ready(node);
  expect(await (await node.fetch('/kv/a')).text()).toBe('1');
});
