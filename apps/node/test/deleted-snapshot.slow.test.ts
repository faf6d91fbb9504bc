import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { expect, it } from 'vitest';

it.each([
  ['its snapshot directory', () => ''],
  ['the identity of its snapshots', () => 'identity.json'],
  ['its latest snapshot', (names: string[]) => names.find((name) => name.endsWith('.snapshot'))!],
])('a running node replaces %s after a deletion, and keeps its data', async (_, choose) => {
  await using cluster = await Cluster.start(HostedNode, 1, { RAFT_TRAILING_ENTRIES: '1' });
  const node = cluster.nodes[0]!;
  await success(node.fetch('/kv/a', { method: 'PUT', body: 'kept' }));
  await success(node.fetch('/snapshot', { method: 'POST' }));
  const dir = join(node.volumeDir, 'snapshots');
  rmSync(join(dir, choose(readdirSync(dir))), { recursive: true });

  await eventually(() => expect(readdirSync(dir).join()).toMatch(/\.snapshot,identity\.json,/));
  expect(node.output).toContain('was deleted');
  await node.saveBackup();
  await success(node.fetch('/kv/b', { method: 'PUT', body: 'later' }));
  await node.stop();
  await node.start();
  expect(await (await node.fetch('/kv/a')).text()).toBe('kept');
});
