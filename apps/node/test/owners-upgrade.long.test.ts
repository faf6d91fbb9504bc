import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { BatchAnswer, LeaseGranted, SessionOpened } from '@quorate/contract';
import { eventually } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess, runToEnd } from '@quorate/test-kit/clusters/node-process';
import { olderProgram } from '@quorate/test-kit/clusters/older-program';
import { expect, it } from 'vitest';
import { send } from './coordination-requests.js';

/** The last release without owners. */
const release = 'c7f144bd';
const as = (name: string) => ({ authorization: `Bearer ${name}-token-0123456789` });
const unlimited = 'operator root-token-0123456789 root\n';
const limited = 'writer:a/ ann-token-0123456789 ann\nwriter:a/ bob-token-0123456789 bob\n';
const grant = 'POST /leases?ttlMs=600000';

class GuardedNode extends NodeProcess {
  override fetch(path: string, init: RequestInit = {}): Promise<Response> {
    return super.fetch(path, { ...init, headers: { ...as('root'), ...(init.headers as object) } });
  }
}

it('owners begin when the last node is upgraded, and outlast a restart and a restore', async () => {
  const older = await olderProgram(release);
  await using cluster = await Cluster.prepare(GuardedNode, 4);
  const [n1, n2, n3, spare] = cluster.nodes as [GuardedNode, GuardedNode, GuardedNode, GuardedNode];
  const [nodes, current] = [[n1, n2, n3], n1.program];
  const file = (name: string) => join(dirname(n1.volumeDir), name);
  await writeFile(file('older'), unlimited);
  await writeFile(file('newer'), unlimited + limited);
  for (const node of nodes) node.program = older;
  await Promise.all(nodes.map((node) => node.start({ QUORATE_TOKENS_FILE: file('older') })));
  await cluster.form(nodes);
  const upgrade = async (node: GuardedNode) => {
    await node.stop();
    node.program = current;
    await node.start({ QUORATE_TOKENS_FILE: file('newer') });
    await eventually(() => success(send(node, 'PUT /kv/ready')));
  };
  const grantOnce = (node: GuardedNode, key: string) =>
    success<LeaseGranted>(send(node, grant, null, { 'idempotency-key': key }));

  const before = await grantOnce(n3, 'before');
  await upgrade(n1);
  await upgrade(n2);
  await eventually(() => success(send(n1, 'POST /leadership/transfer?to=n1')));
  const during = await grantOnce(n1, 'during');
  expect(await grantOnce(n3, 'during')).toEqual(during);
  await success(send(n1, 'POST /sessions'));
  await success(send(n1, 'PUT /kv/a/key', '', { ...as('ann'), 'idempotency-key': 'during' }));
  for (const line of [grant, 'POST /sessions']) {
    await failure(send(n1, line, null, as('ann')), 503, 'older-member');
  }

  await upgrade(n3);
  const own = await eventually(() => success<LeaseGranted>(send(n2, grant, null, as('ann'))));
  expect([await grantOnce(n2, 'before'), await grantOnce(n2, 'during')]).toEqual([before, during]);
  const { id } = await success<SessionOpened>(
    send(n2, 'POST /sessions?ttlMs=600000', null, as('ann')),
  );
  const operations = [{ type: 'set', key: 'a/key', value: '', session: { id, sequence: 1 } }];
  const write = (node: GuardedNode, name: string) =>
    success<BatchAnswer>(send(node, 'POST /batch', { operations }, as(name)));
  const written = await write(n2, 'ann');

  // One node loads a snapshot, and the others apply the entries of both programs again.
  await success(send(n2, 'POST /snapshot'));
  const backup = await n2.fetch('/snapshot');
  await writeFile(file('backup'), new Uint8Array(await backup.arrayBuffer()));
  for (const node of nodes) await upgrade(node);
  for (const node of nodes) {
    const listed = await success(send(node, 'GET /leases', null, as('ann')));
    expect(listed).toMatchObject({ items: [{ id: own.id, owner: 'ann' }] });
    await failure(send(node, `DELETE /leases/${before.id}`, null, as('ann')), 403);
  }
  expect(await runToEnd(['restore', file('backup')], spare.environment())).toMatchObject({
    code: 0,
  });
  await upgrade(spare);
  for (const node of [...nodes, spare]) {
    expect(await write(node, 'ann')).toEqual(written);
    expect(await write(node, 'bob')).toMatchObject({ results: [{ status: 409 }] });
  }
}, 1_200_000);
