import { cp } from 'node:fs/promises';
import type { LockHolder } from '@quorate/contract';
import { eventually, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { olderProgram } from '@quorate/test-kit/clusters/older-program';
import { expect, it } from 'vitest';
import { batch, newLease, send } from './coordination-requests.js';
import { Writers } from './writers.js';

/** The last release without transactions, leases and locks. */
const release = '02bbf9fd';

const increment = { then: [{ type: 'increment', key: 'counter' }] };
const newRequests: readonly [string, object?][] = [
  ['POST /txn', increment],
  ['PUT /kv/new?ttlMs=1000'],
  ['PUT /kv/new?lease=1'],
  ['PUT /kv/new?keepTtl=true'],
  ['POST /touch/new?ttlMs=1000'],
  ['DELETE /kv/new?lock=job&token=1'],
  ['DELETE /kv?prefix=new&lock=job&token=1'],
  ['POST /leases?ttlMs=1000', {}],
  ['POST /leases/1/renew'],
  ['DELETE /leases/1'],
  ['POST /locks/job?lease=1'],
  ['PUT /locks/job?token=1'],
  ['DELETE /locks/job?lease=1'],
  ['DELETE /lock-holders/job'],
];

async function expectRefusals(upgraded: readonly NodeProcess[], older: readonly NodeProcess[]) {
  const advice = `Upgrade ${older.map(({ id }) => id).join(', ')}.`;
  for (const [line, body] of newRequests) {
    for (const node of older) expect([400, 404]).toContain((await send(node, line, body)).status);
    for (const node of upgraded) {
      const { message, outcome } = await failure(send(node, line, body), 503, 'older-member');
      expect([message, outcome]).toEqual([expect.stringContaining(advice), 'not-applied']);
    }
  }
  for (const node of upgraded) {
    const results = await batch(node, [
      { type: 'txn', ...increment },
      { type: 'set', key: 'plain', value: '', ifNoneMatch: [1, 2] },
    ]);
    expect(results).toMatchObject([
      { error: { code: 'older-member' } },
      { term: expect.any(Number) as number },
    ]);
  }
}

const logs = (node: NodeProcess, text: RegExp) =>
  until(`${node.id} logs ${text}`, () => text.exec(node.output));

it('a cluster of a release without transactions is upgraded node by node under load, and then refuses that release', async () => {
  const older = await olderProgram(release);
  await using cluster = await Cluster.prepare(NodeProcess, 4, { RAFT_TRAILING_ENTRIES: '10' });
  const [n1, n2, n3, stranger] = cluster.nodes as [
    NodeProcess,
    NodeProcess,
    NodeProcess,
    NodeProcess,
  ];
  const members = [n1, n2, n3];
  const current = n1.program;
  for (const node of cluster.nodes) node.program = older;
  await Promise.all(members.map((node) => node.start()));
  await cluster.form(members);
  await using writers = new Writers(members);

  /** Keeps the node down until it needs a snapshot from this leader. */
  const restart = async (node: NodeProcess, program: string, leader: NodeProcess) => {
    await cluster.makeLeader(leader, members);
    expect(await node.end('SIGTERM'), node.output).toMatchObject({ code: 0 });
    if (node.program !== program) {
      await cp(node.volumeDir, `${node.volumeDir}.older`, { recursive: true });
    }
    await writers.makeProgress();
    await success(send(leader, 'POST /snapshot'));
    node.program = program;
    await node.start();
    await logs(
      node,
      new RegExp(`receiving the snapshot .* from ${leader.id}[^]*snapshot installed`),
    );
    await eventually(() => success(node.fetch('/health/ready')));
  };

  await expectRefusals([], members);
  await restart(n1, current, n2);
  await expectRefusals([n1], [n2, n3]);
  await restart(n3, older, n1);
  await expectRefusals([n1], [n2, n3]);
  await restart(n2, current, n3);
  await expectRefusals([n1, n2], [n3]);
  expect((await n1.status()).quota?.limitBytes).toBeNull();
  await restart(n3, current, n1);
  await until('the quota is on', async () => (await n3.status()).quota?.limitBytes);

  for (const [i, node] of members.entries()) {
    expect(await success(send(node, 'POST /txn', increment))).toMatchObject({
      results: [{ value: i + 1 }],
    });
  }
  const lease = await newLease(n2);
  const { token } = await success<LockHolder>(send(n3, `POST /locks/job?lease=${lease}`));
  await success(send(n1, `PUT /kv/new?lease=${lease}&lock=job&token=${token}`));

  // The older program cannot join, open an upgraded volume, or return with its old volume.
  await stranger.start();
  const join = await send(n1, `POST /join?nodeId=${stranger.id}&raftPort=${stranger.raftPort}`);
  expect(await join.text()).toContain('upgrade n4');
  expect(await n3.end('SIGTERM')).toMatchObject({ code: 0 });
  n3.program = older;
  await expect(n3.start()).rejects.toThrow('not started');
  await n3.start({ RAFT_VOLUME_DIR: `${n3.volumeDir}.older` });
  await logs(n1, /upgrade n3/);
  expect((await n3.status()).leader).toBeNull();
  expect(await n3.end('SIGTERM')).toMatchObject({ code: 0 });
  n3.program = current;
  await n3.start();
  await restart(n2, current, n3);

  await writers.stopAndExpectEachWriteOnce();
  for (const node of members) {
    expect(await success(node.fetch(`/leases/${lease}`))).toMatchObject({
      keys: ['new'],
      locks: ['job'],
    });
  }
}, 1_200_000);
