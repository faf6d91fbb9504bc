import { connect, connectNode } from '@quorate/client';
import { roomShortage } from '@quorate/client/internals';
import { eventually } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { olderProgram } from '@quorate/test-kit/clusters/older-program';
import { expect, it, onTestFinished } from 'vitest';
import { send } from './coordination-requests.js';

/** Version 0.4, the last release without limits by prefix. */
const release = '7766f20a';

it('limits begin when the last node is upgraded, and until then 0.4 reads the snapshots of new nodes', async () => {
  const older = await olderProgram(release);
  await using cluster = await Cluster.prepare(NodeProcess, 3, { QUORATE_QUOTA: '90kB' });
  const [n1, n2, n3] = cluster.nodes as [NodeProcess, NodeProcess, NodeProcess];
  const current = n1.program;
  for (const node of cluster.nodes) node.program = older;
  await Promise.all(cluster.nodes.map((node) => node.start()));
  await cluster.form();
  const db = connect(cluster.nodes.map(({ url }) => url));
  onTestFinished(() => db.close());
  const restart = async (node: NodeProcess, program: string) => {
    await eventually(() => success(send(node, 'POST /snapshot')));
    await node.stop();
    node.program = program;
    await node.start();
    await cluster.settled();
  };
  await db.set('a/large', 'x'.repeat(70_000));
  await db.set('a/timed', 'x', { ttlMs: 3_600_000 });
  await db.set('a/bound', 'x', { lease: await db.lease({ ttlMs: 600_000 }) });
  const { usedBytes } = await db.usage('a/');

  await restart(n1, current);
  for (const { url } of [n1, n2]) {
    await using one = connectNode(url);
    await expect(one.setLimit('a/', 0)).rejects.toMatchObject({ code: 'older-member' });
    expect(await roomShortage(one, 'a/')).toMatchObject({ keepBytes: 4500 });
  }
  await db.set('b', 'written beside a new node');
  await restart(n1, older);
  expect(await (await n1.fetch('/kv/b')).text()).toBe('written beside a new node');

  for (const node of [n1, n2, n3]) await restart(node, current);
  await eventually(() => db.setLimit('a/', '50%'));
  for (const { url } of cluster.nodes) {
    await using one = connectNode(url);
    expect((await one.limits()).items).toMatchObject([{ usedBytes, limitBytes: 45_000 }]);
  }
  await expect(db.set('a/more', '')).rejects.toMatchObject({ prefix: 'a/' });
});
