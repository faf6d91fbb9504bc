import { rm, writeFile } from 'node:fs/promises';
import { connect } from '@quorate/client';
import { Log, readConfig } from '@quorate/embed/internals';
import { expect, it, onTestFinished } from 'vitest';
import { until } from '../../../tools/test-kit/index.mjs';
import { offlineCommand } from '../src/offline/command.js';
import { Cluster } from './cluster.js';
import { HostedNode } from './hosted-node.js';
import { failure, success } from './http-assertions.js';

const log = new Log(() => undefined);

/** Stops the node, runs a command for its volume or only empties that, and starts the node as a new cluster. */
async function replace(node: HostedNode, ...command: string[]): Promise<void> {
  await node.stop();
  if (command[0] !== 'recover') await rm(node.volumeDir, { recursive: true });
  await offlineCommand(command)?.(readConfig(node.environment(), false), log);
  await node.start(command.length === 0 ? { RAFT_BOOTSTRAP: 'true' } : {});
  await until('the node leads', async () => (await node.status()).role === 'leader');
}

async function backupOf(node: HostedNode, name: string): Promise<string> {
  const file = `${node.volumeDir}.${name}`;
  await writeFile(file, new Uint8Array(await (await node.fetch('/backup')).arrayBuffer()));
  return file;
}

async function clientOf(node: HostedNode) {
  const db = connect(node.url);
  onTestFinished(() => db.close());
  await db.set('owner', 'first');
  return db;
}

it('a node serves a request that names its cluster or none, and changes nothing for another cluster', async () => {
  await using cluster = await Cluster.prepare(HostedNode, 1);
  const [node] = cluster.nodes as [HostedNode];
  await node.start();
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
  await using cluster = await Cluster.start(HostedNode, 1);
  const [node] = cluster.nodes as [HostedNode];
  const [busy, idle] = [await clientOf(node), await clientOf(node)];
  const { clusterId } = await node.status();
  for (const step of ['restore', 'recover', 'recover', 'restore']) {
    const args = step === 'restore' ? [await backupOf(node, 'backup')] : ['--reason', 'a test'];
    await replace(node, step, ...args);
    expect((await node.status()).firstClusterId).toBe(clusterId);
    await busy.increment('steps');
  }
  expect(await idle.get('steps')).toBe('4');
});

it('a client writes neither to a new cluster at its URL, nor to a restore of that one', async () => {
  await using cluster = await Cluster.start(HostedNode, 1);
  const [node] = cluster.nodes as [HostedNode];
  const db = await clientOf(node);
  await replace(node);
  await expect(db.set('owner', 'second')).rejects.toMatchObject({ code: 'wrong-cluster' });
  await replace(node, 'restore', await backupOf(node, 'backup'));
  await expect(db.set('owner', 'third')).rejects.toMatchObject({ code: 'wrong-cluster' });
  expect(await connect(node.url).get('owner')).toBeNull();
});
