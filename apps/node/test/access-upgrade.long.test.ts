import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { BatchAnswer } from '@quorate/contract';
import { commitOf, eventually } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { olderProgram } from '@quorate/test-kit/clusters/older-program';
import { expect, it } from 'vitest';
import { send } from './coordination-requests.js';

/** The last release that compares tokens over HTTP, and whose idempotency keys have no owner. */
const release = commitOf('0.2');
const as = (name: string) => ({ authorization: `Bearer ${name}-token-0123456789` });
const tokens = `operator root-token-0123456789 root
writer:ann/ ann-token-0123456789 ann
writer:bob/ bob-token-0123456789 bob
`;

class GuardedNode extends NodeProcess {
  override fetch(path: string, init: RequestInit = {}): Promise<Response> {
    return super.fetch(path, { ...init, headers: { ...as('root'), ...(init.headers as object) } });
  }
}

async function incrementOnce(node: GuardedNode, key: string): Promise<number> {
  const txn = { then: [{ type: 'increment', key: 'ann/count' }] };
  const answer = send(node, 'POST /txn', txn, { ...as('ann'), 'idempotency-key': key });
  return (await success<{ results: [{ value: number }] }>(answer)).results[0].value;
}

async function writeManyKeys(node: GuardedNode, from: number, to: number): Promise<void> {
  for (let first = from; first < to; first += 100) {
    const operations = Array.from({ length: 100 }, (_, n) => ({
      type: 'set',
      key: 'bob/key',
      value: '',
      idempotencyKey: String(first + n),
    }));
    const batch = await success<BatchAnswer>(send(node, 'POST /batch', { operations }, as('bob')));
    expect(batch.results.filter((result) => 'error' in result)).toEqual([]);
  }
}

it('members of 0.2 work beside new ones, and after the upgrade no team evicts the idempotency keys of another', async () => {
  const older = await olderProgram(release);
  await using cluster = await Cluster.prepare(GuardedNode, 3);
  const [n1, n2, n3] = cluster.nodes as [GuardedNode, GuardedNode, GuardedNode];
  const current = n1.program;
  const env = { QUORATE_TOKENS_FILE: join(dirname(n1.volumeDir), 'tokens') };
  await writeFile(env.QUORATE_TOKENS_FILE, tokens);
  for (const node of cluster.nodes) node.program = older;
  await Promise.all(cluster.nodes.map((node) => node.start(env)));
  await cluster.form(cluster.nodes);
  const restart = async (node: GuardedNode) => {
    await node.stop();
    node.program = current;
    await node.start(env);
    await eventually(() => success(send(node, 'PUT /kv/ready')));
  };
  const expectChecks = (node: GuardedNode, results: string[]) =>
    eventually(async () => {
      expect((await node.status()).tokenChecks?.map((check) => check.tokens)).toEqual(results);
    });

  expect(await incrementOnce(n3, 'before')).toBe(1);
  await restart(n1);
  await restart(n2);
  await expectChecks(n1, ['same', 'unknown']);
  await expectChecks(n3, ['unknown', 'unknown']);
  expect([await incrementOnce(n1, 'during'), await incrementOnce(n3, 'during')]).toEqual([2, 2]);

  await restart(n3);
  await expectChecks(n3, ['same', 'same']);
  await eventually(async () => {
    expect(await (await n1.fetch('/metrics')).text()).toContain('quorate_features_waiting 0');
  });
  expect(await incrementOnce(n1, 'after')).toBe(3);
  await writeManyKeys(n1, 0, 100_500);
  // One node continues from a snapshot.
  await success(send(n2, 'POST /snapshot'));
  await restart(n2);
  await eventually(() => writeManyKeys(n2, 100_500, 101_000));
  for (const node of cluster.nodes) {
    const counts = ['before', 'during', 'after'].map((key) => incrementOnce(node, key));
    expect(await Promise.all(counts)).toEqual([1, 2, 3]);
  }
}, 1_200_000);
