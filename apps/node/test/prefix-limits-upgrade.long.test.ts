import { createRequire } from 'node:module';
import { join } from 'node:path';
import { connect, connectNode } from '@quorate/client';
import { roomShortage } from '@quorate/client/internals';
import { embed } from '@quorate/embed';
import { commitOf, eventually, releasedCheckout, temporaryFolder, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess, runToEnd } from '@quorate/test-kit/clusters/node-process';
import { olderProgram } from '@quorate/test-kit/clusters/older-program';
import { expect, it, onTestFinished } from 'vitest';
import { send } from './coordination-requests.js';

/** Version 0.4, the last release without limits by prefix. */
const release = commitOf('0.4');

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

it('0.4 starts on no volume or backup of an upgraded cluster, with or without a limit, and damages nothing', async () => {
  const older = await olderProgram(release);
  await using cluster = await Cluster.start(NodeProcess, 1);
  const node = cluster.nodes[0]!;
  const expectRefusal = async (RAFT_VOLUME_DIR: string) => {
    const { code, output } = await runToEnd([], node.environment({ RAFT_VOLUME_DIR }), older);
    expect([code, output]).toEqual([1, expect.stringContaining('lacks (prefix-limits)')]);
  };
  const tryToGoBack = async (limits: number) => {
    await node.end('SIGTERM');
    await expectRefusal(node.volumeDir);
    await node.start();
    await using db = connectNode(node.url);
    expect([await db.get('a/1'), (await db.limits()).items.length]).toEqual(['kept', limits]);
  };

  await success(node.fetch('/kv/a/1', { method: 'PUT', body: 'kept' }));
  await tryToGoBack(0);
  for (const [request, limits] of [
    ['PUT /limits?prefix=a/&size=1MiB', 1],
    ['DELETE /limits?prefix=a/', 0],
  ] as const) {
    await success(send(node, request));
    // The change is first in the log, and then in a snapshot.
    await tryToGoBack(limits);
    await eventually(() => success(send(node, 'POST /snapshot')));
    const backup = await node.saveBackup();
    await tryToGoBack(limits);

    await node.end('SIGTERM');
    const RAFT_VOLUME_DIR = temporaryFolder(onTestFinished);
    await runToEnd(['restore', backup], node.environment({ RAFT_VOLUME_DIR }), older);
    await expectRefusal(RAFT_VOLUME_DIR);
    await node.start();
  }
});

it('a client of 0.4 gets quota-exceeded from a full prefix, and its other writes succeed', async () => {
  const folder = await releasedCheckout(release);
  const older = createRequire(join(folder, 'package.json'))('quorate/client') as {
    connect: typeof connect;
  };
  await using cluster = await Cluster.start(NodeProcess, 1);
  const node = cluster.nodes[0]!;
  await success(send(node, 'PUT /limits?prefix=a/&size=0'));
  await using db = older.connect(node.url);
  const refused = {
    status: 'rejected',
    reason: {
      code: 'quota-exceeded',
      message: expect.stringContaining('limit set a/ SIZE') as string,
    },
  };
  expect(await Promise.allSettled([db.set('a/1', '')])).toMatchObject([refused]);
  expect(
    await Promise.allSettled([db.set('a/1', ''), db.set('b', ''), db.increment('a/n')]),
  ).toMatchObject([refused, { status: 'fulfilled' }, refused]);
});

it("an embedded member's option waits while a member has 0.4, and then holds at every member", async () => {
  await using cluster = await Cluster.prepare(NodeProcess, 2);
  const [plain, other] = cluster.nodes as [NodeProcess, NodeProcess];
  const current = plain.program;
  const RAFT_INITIAL_MEMBERS = cluster.nodes
    .map((one) => `${one.id}=127.0.0.1:${one.raftPort}`)
    .join();
  plain.program = await olderProgram(release);
  await plain.start({ RAFT_INITIAL_MEMBERS });
  const variables = other.environment({
    RAFT_INITIAL_MEMBERS,
    QUORATE_QUOTA: '1MB',
    LOG_LEVEL: 'error',
  });
  const app = await embed({ variables, limits: { 'a/': '0' } });
  onTestFinished(() => app.close({ timeoutMs: 0 }));
  // A member publishes its option together with its quota.
  await until(
    'the quota is published',
    async () => (await plain.status()).quota?.limitBytes === 1e6,
  );
  await app.db.set('a/1', 'kept');
  expect(await (await plain.fetch('/kv/a/1')).text()).toBe('kept');

  await plain.end('SIGTERM');
  plain.program = current;
  await plain.start({ RAFT_INITIAL_MEMBERS });
  await eventually(async () =>
    expect(await success(plain.fetch('/limits'))).toMatchObject({
      items: [{ usedBytes: 55, source: 'option' }],
    }),
  );
  await expect(app.db.set('a/2', '')).rejects.toMatchObject({ prefix: 'a/' });
});
