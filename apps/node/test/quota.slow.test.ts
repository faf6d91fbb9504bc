import { rm } from 'node:fs/promises';
import { connect } from '@quorate/client';
import type { LockHolder } from '@quorate/contract';
import { eventually, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { expect, it, onTestFinished } from 'vitest';
import { batch, newLease, send } from './coordination-requests.js';
import { runOffline } from './run-offline.js';

const hasLimit = (node: HostedNode, bytes: number) =>
  until(
    `${node.id} has the limit ${bytes}`,
    async () => (await node.status()).quota?.limitBytes === bytes,
  );
const isRefused = (answer: Promise<Response>) => failure(answer, 507, 'quota-exceeded');

it('a full store refuses every way to add keys, serves everything else, and accepts writes after a removal', async () => {
  await using cluster = await Cluster.start(HostedNode, 2, { QUORATE_QUOTA: '16KiB' });
  const node = cluster.nodes[1]!;
  const client = connect(node.url);
  onTestFinished(() => client.close());
  const lease = await newLease(node);
  const { token } = await success<LockHolder>(send(node, `POST /locks/job?lease=${lease}`));
  const room = 16_384 - (await node.status()).quota!.usedBytes;
  await client.set('a', 'x'.repeat(room - 49));

  const set = { type: 'set', key: 'b', value: '' };
  const { message } = await isRefused(send(node, 'PUT /kv/b'));
  expect(message).toMatch(/uses 16 KiB of 16 KiB.* 49 bytes more.*Remove keys.*QUORATE_QUOTA/);
  await isRefused(send(node, 'PUT /kv?key=b', '', { 'if-none-match': '*' }));
  await isRefused(node.fetch('/set?key=b&value=1'));
  await isRefused(send(node, 'POST /txn', { then: [set] }));
  expect(await batch(node, [set, { type: 'remove', key: 'b' }])).toMatchObject([
    { status: 507 },
    { existed: false },
  ]);
  await expect(client.set('b', '')).rejects.toMatchObject({
    code: 'quota-exceeded',
    status: 507,
    outcome: 'not-applied',
    retryable: false,
  });
  expect(await (await node.fetch('/metrics')).text()).toMatch(
    /quota_used_bytes 16384\n[^]*quota_limit_bytes 16384\n[^]*quota_refusals_total 6\n/,
  );

  await client.set('a', 'y'.repeat(room - 49));
  expect(await client.get('a')).toMatch(/^y+$/);
  await success(send(node, `POST /leases/${lease}/renew`));
  await success(send(node, 'DELETE /kv/b', null, { 'idempotency-key': 'once' }));
  await success(send(node, `PUT /locks?name=job&token=${token}`, 'longer'));
  await client.lock('cleanup', ({ fence }) => client.remove('a', { fence }));
  await client.set('b', '');
});

it('the limit is that of the smallest member, and a volume or backup above it opens whole', async () => {
  await using cluster = await Cluster.prepare(HostedNode, 2, {
    QUORATE_QUOTA: '100kB',
    RAFT_ELECTION_MS: '500-1000',
    RAFT_TRAILING_ENTRIES: '1',
  });
  const [n1, n2] = cluster.nodes as [HostedNode, HostedNode];
  const value = 'x'.repeat(50_000);
  const expectFull = async (limit: number) => {
    await hasLimit(n2, limit);
    const refusal = await eventually(() => isRefused(send(n2, 'PUT /kv/b')), { withinMs: 20_000 });
    expect(refusal.message).toContain('give n2 more memory');
    expect((await n2.status()).quota?.cause).toEqual({ kind: 'configured', members: ['n2'] });
    expect(await (await n2.fetch('/kv/a')).text()).toBe(value);
  };
  await n1.start();
  await cluster.form([n1]);
  await success(send(n1, 'PUT /kv/a', value));

  await n2.start({ QUORATE_QUOTA: '40kB' });
  await success(n1.fetch(`/join?nodeId=n2&raftPort=${n2.raftPort}&learner=true`));
  await expectFull(40_000);
  const backup = await n2.saveBackup();

  // The first start finds the limit only in the snapshot that the backup has taken.
  for (const limit of [40_000, 30_000]) {
    await n2.stop();
    await n2.start({ QUORATE_QUOTA: String(limit) });
    await expectFull(limit);
  }
  await success(send(n1, 'DELETE /members/n2'));
  await hasLimit(n1, 100_000);
  await success(send(n1, 'PUT /kv/b'));

  await Promise.all([n1.stop(), n2.stop()]);
  await rm(n2.volumeDir, { recursive: true });
  await runOffline(n2, ['restore', backup]);
  await n2.start({ QUORATE_QUOTA: '20kB' });
  await expectFull(20_000);
});
