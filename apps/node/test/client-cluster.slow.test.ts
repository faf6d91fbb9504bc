import { rm } from 'node:fs/promises';
import { connect } from '@quorate/client';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { runOffline } from './run-offline.js';

let cluster: Cluster<HostedNode>;
let node: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.prepare(HostedNode, 1);
  node = cluster.nodes[0]!;
  await node.start();
  return () => cluster[Symbol.asyncDispose]();
});

/** Stops the node, runs a command for its volume or only empties that, and starts the node as a new cluster. */
async function replace(...command: string[]): Promise<void> {
  await node.stop();
  if (command[0] !== 'recover') await rm(node.volumeDir, { recursive: true });
  if (command.length > 0) await runOffline(node, command);
  await node.start();
  await (command.length > 0 ? cluster.settled() : cluster.form());
}

async function clientOf() {
  const db = connect(node.url);
  onTestFinished(() => db.close());
  await db.set('owner', 'first');
  return db;
}

// Each test starts with the state in which the previous one has ended.

it('a node serves a request that names its cluster or none, and changes nothing for another cluster', async () => {
  const put = (named: string) =>
    node.fetch('/kv/a', { method: 'PUT', body: '1', headers: { 'quorate-cluster': named } });
  const blank = await failure(put('other'), 503, 'not-bootstrapped');
  expect(blank.retryable).toBe(true);
  await cluster.form();
  await failure(put('other'), 421, 'wrong-cluster');
  await failure(node.fetch('/kv/a'), 404, 'key-not-found');
  await success(put((await node.status()).clusterId!));
  await failure(put('other'), 421, 'wrong-cluster');
});

it('a client follows its data through restores and recoveries, also if it has missed some', async () => {
  const [busy, idle] = [await clientOf(), await clientOf()];
  const { clusterId } = await node.status();
  for (const step of ['restore', 'recover', 'restore']) {
    const args = step === 'restore' ? [await node.saveBackup()] : ['--reason', 'a test'];
    await replace(step, ...args);
    expect((await node.status()).firstClusterId).toBe(clusterId);
    await busy.increment('steps');
  }
  expect(await idle.get('steps')).toBe('3');
});

it('a client writes neither to a new cluster at its URL, nor to a restore of that one', async () => {
  const db = await clientOf();
  await replace();
  await expect(db.set('owner', 'second')).rejects.toMatchObject({ code: 'wrong-cluster' });
  await replace('restore', await node.saveBackup());
  await expect(db.set('owner', 'third')).rejects.toMatchObject({ code: 'wrong-cluster' });
  expect(await connect(node.url).get('owner')).toBeNull();
});
