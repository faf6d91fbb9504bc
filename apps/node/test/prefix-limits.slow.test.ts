import { writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Client, connect, type ConnectOptions } from '@quorate/client';
import { roomShortage } from '@quorate/client/internals';
import type { LogPage } from '@quorate/contract';
import { eventually, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { expect, it, onTestFinished } from 'vitest';
import type { Nodes } from '../../../libs/client/dist/routing/nodes.js';
import { batch, send } from './coordination-requests.js';
import { runOffline } from './run-offline.js';

function clientOf({ url }: HostedNode, options?: ConnectOptions): Client {
  const client = connect(url, options);
  onTestFinished(() => client.close());
  return client;
}

const isFull = (prefix: string | undefined) => ({ code: 'quota-exceeded', prefix });

it('a full prefix refuses only its own growth, and names itself and the command that raises its limit', async () => {
  await using cluster = await Cluster.start(HostedNode, 2, { QUORATE_QUOTA: '100kB' });
  const node = cluster.nodes[1]!;
  const db = clientOf(node);
  await db.set('jobs/1', 'x'.repeat(946));
  await success(send(node, 'PUT /limits?prefix=jobs/&size=1%25'));

  const refusal = await send(node, 'PUT /kv/jobs/2');
  expect(refusal.status).toBe(507);
  expect(await refusal.json()).toMatchObject({
    ...isFull('jobs/'),
    message: expect.stringMatching(
      /^This write would exceed the limit of 'jobs\/': the prefix uses 1000 bytes of 1000 bytes.* 54 bytes more.* quorate limit set jobs\/ SIZE/,
    ) as string,
  });
  const set = (key: string) => ({ type: 'set', key, value: '' });
  expect(await batch(node, [set('a'), set('jobs/2'), set('b')])).toMatchObject([
    { term: expect.any(Number) as number },
    { status: 507, error: isFull('jobs/') },
    { term: expect.any(Number) as number },
  ]);
  await expect(db.withPrefix('jobs/').increment('n')).rejects.toMatchObject(isFull('jobs/'));

  const limit = {
    prefix: 'jobs/',
    usedBytes: 1000,
    limitBytes: 1000,
    percent: 1,
    source: 'operator',
  };
  expect(await db.limits()).toMatchObject({ items: [limit], quota: { limitBytes: 100_000 } });
  expect((await db.limits('other/')).items).toEqual([]);
  expect(await db.withPrefix('jobs/').usage()).toMatchObject({
    usedBytes: 1000,
    largestKeys: [{ key: '1' }],
    limits: [limit],
  });
  expect(await (await node.fetch('/metrics')).text()).toMatch(
    /quota_refusals_total 0\n[^]*used_bytes{prefix="jobs\/"} 1000\n[^]*limit_bytes{prefix="jobs\/"} 1000\n[^]*refusals_total{prefix="jobs\/"} 3\n/,
  );
  const { entries } = await success<LogPage>(node.fetch('/log'));
  expect(entries.map(({ text }) => text)).toContain("limit 'jobs/' to 1 % of the quota");

  await db.lock('jobs/cleanup', ({ fence }) => db.remove('jobs/1', { fence }));
  await db.set('jobs/2', '');
});

it("refused writes leave nothing in the store, and leave the client's channel open", async () => {
  await using cluster = await Cluster.start(HostedNode, 1, { QUORATE_QUOTA: '100kB' });
  const db = clientOf(cluster.nodes[0]!);
  const [known] = (Reflect.get(db, 'nodes') as Nodes).given;
  await db.setLimit('cache/', 0);
  await eventually(async () => {
    await db.set('login', 'x');
    expect(known!.hasChannel).toBe(true);
  });
  await expect(db.set('cache/a', 'x')).rejects.toMatchObject(isFull('cache/'));
  // Only further calls would open a new channel.
  await eventually(() => expect(known!.hasChannel).toBe(true));

  const writes = Array.from({ length: 3000 }, (_, i) => db.set(`cache/${i}`, 'x', { ttlMs: 1e6 }));
  const results = await Promise.allSettled(writes);
  expect(results.filter(({ status }) => status === 'fulfilled')).toEqual([]);
  await db.set('login', 'y');
  // Sessions keep the prefix of their latest refusals, until they end.
  await db.close();
  const other = clientOf(cluster.nodes[0]!);
  await eventually(async () => expect((await other.limits()).quota.usedBytes).toBe(48 + 5 + 1));
});

it('limits can be changed in a full store, and survive a restart from a snapshot and a restore', async () => {
  await using cluster = await Cluster.start(HostedNode, 1, { QUORATE_QUOTA: '10kB' });
  const node = cluster.nodes[0]!;
  const db = clientOf(node);
  const prefix = 'it\'s "a"\\\n/';
  await db.set(prefix, 'x'.repeat(10_000 - 48 - prefix.length));
  await expect(db.set('b', '')).rejects.toMatchObject(isFull(undefined));
  await db.setLimit('b', '1KiB');
  await db.setLimit(prefix, '1 kB');
  expect([await db.removeLimit('b'), await db.removeLimit('b')]).toMatchObject([
    { existed: true },
    { existed: false },
  ]);
  const expectLimit = async () => {
    const again = clientOf(node);
    expect((await again.limits()).items).toMatchObject([
      { prefix, usedBytes: 10_000, limitBytes: 1000 },
    ]);
    await expect(again.set(`${prefix}2`, '')).rejects.toThrow(
      `quorate limit set 'it'\\''s "a"\\\n/' SIZE`,
    );
    await again.close();
  };
  expect(await (await node.fetch('/metrics')).text()).toContain(
    String.raw`quorate_prefix_limit_bytes{prefix="it's \"a\"\\\n/"} 1000`,
  );
  await db.close();

  const backup = await node.saveBackup();
  await node.stop();
  await node.start();
  await expectLimit();
  await node.stop();
  await rm(node.volumeDir, { recursive: true });
  await runOffline(node, ['restore', backup]);
  await node.start({ QUORATE_QUOTA: '1MiB' });
  await expectLimit();
});

it('the answer to a new limit on many keys waits until all of them are counted, also at a follower', async () => {
  await using cluster = await Cluster.start(HostedNode, 2);
  const [leader, follower] = cluster.nodes as [HostedNode, HostedNode];
  await cluster.makeLeader(leader);
  const db = clientOf(leader);
  for (let i = 0; i < 21; i++) {
    await Promise.all(Array.from({ length: 1000 }, (_, j) => db.set(`a/${i}/${j}`, '')));
  }
  const { usedBytes } = await db.usage('a/');
  await success(send(follower, `PUT /limits?prefix=a/&size=${usedBytes}`));
  await expect(db.set('a/more', '')).rejects.toMatchObject(isFull('a/'));
});

it('a member that joins from a snapshot has the limits, and refuses the same writes as the leader', async () => {
  await using cluster = await Cluster.prepare(HostedNode, 2, { RAFT_TRAILING_ENTRIES: '1' });
  const [first, second] = cluster.nodes as [HostedNode, HostedNode];
  await first.start({ RAFT_BOOTSTRAP: 'on' });
  const db = clientOf(first);
  await db.setLimit('a/', 400);
  await db.set('a/1', '', { ttlMs: 3_600_000 });
  await success(send(first, 'POST /snapshot'));
  await second.start();
  await cluster.form();
  expect(second.output).toContain('snapshot installed');

  await db.set('a/2', '');
  await expect(db.set('a/3', '')).rejects.toMatchObject(isFull('a/'));
  await cluster.makeLeader(second);
  expect(await (await send(second, 'PUT /kv/a/3')).json()).toMatchObject(isFull('a/'));
  expect(await success(second.fetch('/limits'))).toMatchObject({ items: [{ usedBytes: 364 }] });
});

it('only an operator changes limits, and a scoped token sees only those on its own keys', async () => {
  const file = join(temporaryFolder(onTestFinished), 'tokens');
  const tokenOf = (name: string) => `${name}-3f9c0a7b1d2e4c5f6a8b3f9c0a7b1d2e`;
  const roles = { admin: 'operator', all: 'writer', ann: 'writer:team/ann/' };
  const lines = Object.entries(roles).map(([name, role]) => `${role} ${tokenOf(name)} ${name}\n`);
  writeFileSync(file, lines.join(''));
  await using cluster = await Cluster.prepare(HostedNode, 1);
  const node = cluster.nodes[0]!;
  await node.start({ QUORATE_TOKENS_FILE: file, RAFT_BOOTSTRAP: 'on' });
  const as = (name: keyof typeof roles) => clientOf(node, { token: tokenOf(name) });
  const [admin, all, ann] = [as('admin'), as('all'), as('ann').withPrefix('team/ann/')];

  for (const prefix of ['team/', 'team/ann/cache/', 'team/bob/']) await admin.setLimit(prefix, 900);
  await expect(all.setLimit('team/', '1GiB')).rejects.toMatchObject({ code: 'needs-operator' });
  await expect(ann.removeLimit('cache/')).rejects.toMatchObject({ code: 'needs-operator' });
  expect(node.output).toMatch(/admin at .*PUT \/limits\?prefix=team\/&size=900: done/);

  await ann.set('a', 'x'.repeat(642));
  expect(await roomShortage(ann, 'events/')).toEqual({ excessBytes: 100, keepBytes: 45 });
  const headers = { authorization: `Bearer ${tokenOf('ann')}` };
  for (const path of ['/limits', '/metrics', '/usage?prefix=team/ann/']) {
    const text = await (await node.fetch(path, { headers })).text();
    expect(new Set(text.match(/(?<=prefix"?[=:]")[^"]+/g))).toEqual(
      new Set(['team/', 'team/ann/cache/']),
    );
  }
});

it('a wrong prefix or size is refused with its reason', async () => {
  await using cluster = await Cluster.start(HostedNode, 1);
  const node = cluster.nodes[0]!;
  for (const [query, reason] of [
    ['prefix=&size=1MiB', 'the quota limits the whole store'],
    ['prefix=a', "'size' is missing"],
    ...['-1', '101%25', '1e3', 'much', '2000TiB', ''].map((size) => [
      `prefix=a&size=${size}`,
      'is not a size such as 40MiB',
    ]),
  ]) {
    const { message } = await failure(send(node, `PUT /limits?${query}`), 400, 'bad-request');
    expect(message).toContain(reason);
  }
  await failure(
    send(node, `PUT /limits?prefix=${'a'.repeat(1025)}&size=1`),
    413,
    'payload-too-large',
  );
  const db = clientOf(node);
  for (const [prefix, size] of [
    ['', 1],
    ['a', NaN],
    ['a', '40 megs'],
  ] as const) {
    await expect(db.setLimit(prefix, size)).rejects.toMatchObject({ code: 'invalid-argument' });
  }
  expect((await db.limits()).items).toEqual([]);
});
