import { cp, rm } from 'node:fs/promises';
import { readConfig } from '@quorate/embed/internals';
import { describe, expect, it } from 'vitest';
import { eventually, until } from '../../../tools/test-kit/index.mjs';
import { isDeep } from '../../../tools/vitest/properties.js';
import { recover } from '../src/offline/recover.js';
import { type ClusterNode, quickElections } from './cluster-node.js';
import { Cluster } from './cluster.js';
import { HostedNode } from './hosted-node.js';
import { NodeProcess, runToEnd } from './node-process.js';
import { failure, success } from './http-assertions.js';

const initialMembers = (nodes: readonly ClusterNode[]) => ({
  RAFT_INITIAL_MEMBERS: nodes.map(({ id, raftPort }) => `${id}=127.0.0.1:${raftPort}`).join(),
});

const ready = (node: ClusterNode) =>
  until(`${node.id} is ready`, async () => (await node.fetch('/health/ready')).ok);

async function empty(node: ClusterNode): Promise<void> {
  await node.stop();
  await rm(node.volumeDir, { recursive: true });
}

it('no write is lost when all machines are replaced by empty ones, each as soon as the last one is ready', async () => {
  const snapshots = { RAFT_SNAPSHOT_ENTRIES: '50', RAFT_TRAILING_ENTRIES: '10' };
  // Only `test:long` kills processes and writes without a pause, which takes much processor time.
  const nodeClass = isDeep ? NodeProcess : HostedNode;
  let wantedWrites = isDeep ? Infinity : 110;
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
    await until('the log is compacted', () => acknowledged.length > 100);
    for (const node of nodes) {
      await empty(node);
      await node.start(env);
      wantedWrites += 30;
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

it('a node with RAFT_BOOTSTRAP that has lost its volume does not create a second cluster', async () => {
  await using cluster = await Cluster.start(HostedNode, 3);
  const [founder, other] = cluster.nodes as [HostedNode, HostedNode];
  await success(other.fetch('/kv/a', { method: 'PUT', body: '1' }));
  await founder.stop();
  await rm(founder.volumeDir, { recursive: true });
  await founder.start({ RAFT_BOOTSTRAP: 'true' });
  await failure(founder.fetch('/kv/a'), 503, 'not-bootstrapped');
  await failure(founder.fetch('/kv/b', { method: 'PUT', body: '2' }), 503, 'not-bootstrapped');
  await failure(founder.fetch('/health/ready'), 503);
  expect(founder.output).toContain('Add n1 again at one of its members');

  await success(other.fetch(`/join?nodeId=n1&raftPort=${founder.raftPort}`));
  await cluster.settled();
  expect(await (await founder.fetch('/kv/a')).text()).toBe('1');
});

describe('a node with RAFT_BOOTSTRAP that has founded a second cluster', () => {
  /** Returns the founder, the other members, and the advice of the founder. */
  async function foundedTwice({ nodes }: Cluster<HostedNode>) {
    const [founder, ...others] = nodes as [HostedNode, HostedNode, HostedNode];
    await success(founder.fetch('/kv/a', { method: 'PUT', body: 'first' }));
    for (const node of others) await node.stop();
    await empty(founder);
    await founder.start({ RAFT_BOOTSTRAP: 'true' });
    await success(founder.fetch('/kv/a', { method: 'PUT', body: 'second' }));
    for (const node of others) await node.start(quickElections);
    await until('it stops serving', () => founder.output.includes('second cluster'));
    const { message } = await failure(founder.fetch('/health/ready'), 503);
    return { founder, others, advice: message };
  }

  it('returns to the first cluster by the steps that it and /join name', async () => {
    await using cluster = await Cluster.start(HostedNode, 3);
    const { founder, others, advice } = await foundedTwice(cluster);
    const add = () => others[0].fetch(`/join?nodeId=n1&raftPort=${founder.raftPort}`);
    const steps = 'stop it, empty its volume, start it without bootstrapping (RAFT_BOOTSTRAP)';
    expect(advice).toContain(steps);
    expect(await (await add()).text()).toContain(steps);
    await empty(founder);
    await founder.start();
    await eventually(() => success(add()));
    await ready(founder);
    expect(await (await founder.fetch('/kv/a')).text()).toBe('first');
  });

  it('serves again without the first cluster only after the command that it names', async () => {
    await using cluster = await Cluster.start(HostedNode, 3);
    const { founder, advice } = await foundedTwice(cluster);
    const command = /stop n1, run `quorate (.+?)`/.exec(advice)![1]!.split(' ');
    const run = (...args: string[]) => runToEnd(args, founder.environment());
    for (const node of cluster.nodes) await node.stop();
    await founder.start({ RAFT_BOOTSTRAP: 'true' });
    await failure(founder.fetch('/health/ready'), 503);
    await founder.stop();
    const mistaken = await run('forget-cluster', 'another');
    expect(mistaken.code).not.toBe(0);
    expect(mistaken.output).toContain(`Nothing was changed. Clusters that claim it: ${command[1]}`);
    expect(await run(...command)).toMatchObject({ code: 0 });
    await founder.start({ RAFT_BOOTSTRAP: 'true' });
    expect(await (await founder.fetch('/kv/a')).text()).toBe('second');
  });
});

describe('a member whose cluster has no majority without it', () => {
  const advises = (node: ClusterNode, advice: string) =>
    until(advice, async () => (await (await node.fetch('/health/ready')).text()).includes(advice));

  async function recoverAndJoin(survivor: HostedNode, emptied: HostedNode): Promise<void> {
    await survivor.stop();
    await recover(readConfig(survivor.environment(), false), 'no majority');
    await survivor.start();
    await success(survivor.fetch(`/join?nodeId=${emptied.id}&raftPort=${emptied.raftPort}`));
    await ready(emptied);
  }

  it('returns with an empty volume after the recovery that it advises', async () => {
    await using cluster = await Cluster.start(HostedNode, 2, quickElections);
    const [node, survivor] = cluster.nodes as [HostedNode, HostedNode];
    await eventually(() => success(survivor.fetch('/set?key=a&value=1')));
    await empty(node);
    await until('no leader', async () => (await survivor.status()).leader === null);
    await node.start(initialMembers([node]));
    await advises(node, 'recover the cluster from one of them');
    await recoverAndJoin(survivor, node);
    expect(await (await node.fetch('/kv/a')).text()).toBe('1');
  });

  it('is named in its log and status after a rollback, and returns after the recovery that it advises', async () => {
    await using cluster = await Cluster.start(HostedNode, 2, quickElections);
    const [survivor, node] = cluster.nodes as [HostedNode, HostedNode];
    const image = `${node.volumeDir}.image`;
    await node.stop();
    await cp(node.volumeDir, image, { recursive: true });
    await node.start();
    await eventually(() => success(survivor.fetch('/set?key=a&value=1')));
    await empty(node);
    await cp(image, node.volumeDir, { recursive: true });
    await until('no leader', async () => (await survivor.status()).leader === null);
    await node.start();
    await advises(node, 'recover the cluster from the member with the most recent log');
    expect((await node.status()).rolledBack).toEqual(['n2']);
    await until('a log line', () => node.output.includes('was rolled back'));
    await empty(node);
    await node.start();
    await recoverAndJoin(survivor, node);
    expect(await (await node.fetch('/kv/a')).text()).toBe('1');
  });
});
