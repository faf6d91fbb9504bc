import { rename } from 'node:fs/promises';
import { eventually } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it } from 'vitest';
import { commandsIn, paste } from './advice.js';
import { quorateAt } from './quorate.js';

it('a majority that returns after a recovery serves nothing, and joins as `status` advises', async () => {
  await using cluster = await Cluster.start(NodeProcess, 3, quickElections);
  const [survivor, ...lost] = cluster.nodes as [NodeProcess, NodeProcess, NodeProcess];
  await Promise.all(cluster.nodes.map((node) => node.stop()));
  const volume = { RAFT_NODE_ID: survivor.id, RAFT_VOLUME_DIR: survivor.volumeDir };
  await paste("quorate recover --reason 'a power cut'", survivor.volumeDir, volume);
  await survivor.start();
  await eventually(() => success(survivor.fetch('/kv/a', { method: 'PUT', body: 'after' })));
  await Promise.all(lost.map((node) => node.start()));

  const reason = 'does not serve, because a recovery or a restore has replaced its cluster';
  const [node] = lost;
  const advice = await eventually(async () => {
    const { errors } = await quorateAt(node.url, ['status']);
    for (const { id, output } of lost) {
      expect(errors).toContain(`${id} ${reason}`);
      expect(output).toContain(`${id} ${reason}`);
    }
    return errors;
  });
  expect(advice).not.toContain('A majority of the voters must run');
  const all = await quorateAt(cluster.nodes.map(({ url }) => url).join(), ['status']);
  for (const { id } of lost) expect(all.errors).toContain(`${id} ${reason}`);
  expect((await node.fetch('/kv/a')).ok).toBe(false);

  await node.stop();
  await rename(node.volumeDir, `${node.volumeDir}.old`);
  await node.start();
  const add = commandsIn(advice).find((command) => command.includes(`members add ${node.id}`));
  await paste(add!, survivor.volumeDir, { QUORATE_URL: survivor.url });
  await eventually(async () => expect(await (await node.fetch('/kv/a')).text()).toBe('after'));
}, 180_000);
