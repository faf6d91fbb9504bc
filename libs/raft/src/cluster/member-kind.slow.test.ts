import { eventually } from '@quorate/test-kit';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { listOf, TestCluster, until, untilEvent } from '../node/test/cluster.js';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster[Symbol.asyncDispose]());

const runs = (quorateKind: string) => ({ attributes: { quorateKind } });
const reason = 'n2 runs pears, but another member runs apples';

it('a node of another kind is not added, even by a member that announces no kind', async () => {
  const first = await cluster.open('n1', runs('apples'));
  await first.node.bootstrap();
  const silent = await cluster.join(await cluster.open('n3'), first);
  await cluster.open('n2', runs('pears'));
  for (const { node } of [first, silent]) {
    await expect(node.membership.add({ id: 'n2', address: 'n2:1' })).rejects.toMatchObject({
      code: 'peer-mismatch',
      outcome: 'not-applied',
      message: expect.stringContaining(reason) as string,
    });
  }
  await cluster.join(await cluster.open('n4', runs('apples')), silent);
  expect(first.node.status.configuration.members.map(({ id }) => id)).toEqual(['n1', 'n3', 'n4']);
});

it('initial members of two kinds bootstrap no cluster, and say why', async () => {
  const initialMembers = listOf('n1', 'n2');
  const first = await cluster.open('n1', { ...runs('apples'), initialMembers });
  await cluster.open('n2', { ...runs('pears'), initialMembers });
  await eventually(() => expect(first.node.status.awaited).toContain('runs apples, but another'));
  expect(first.node.status.clusterId).toBeNull();
});

it('a member that returns with an empty volume and another kind is not readmitted', async () => {
  const options = { ...runs('apples'), initialMembers: listOf('n1', 'n2', 'n3') };
  const nodes = await Promise.all(['n1', 'n2', 'n3'].map((id) => cluster.open(id, options)));
  await Promise.all(nodes.map((node) => until(node, ({ commitIndex }) => commitIndex > 0)));
  await nodes[1]!.node.close();
  const others = [nodes[0]!, nodes[2]!];
  const refusal = Promise.any(others.map((node) => untilEvent(node, 'not-taken-back')));
  await cluster.open('n2', { ...options, ...runs('pears') });
  expect(await refusal).toMatchObject({ reason: expect.stringContaining(reason) as string });
});

it('a volume does not open under another kind, but opens under its own kind and under none', async () => {
  const { node, log } = await cluster.open('n1', runs('apples'));
  await node.bootstrap();
  await node.close();
  await expect(cluster.open('n1', { ...runs('pears'), log })).rejects.toThrow(
    'this node runs pears, but its volume belongs to a program with apples',
  );
  for (const options of [runs('apples'), {}]) {
    await (await cluster.open('n1', { ...options, log })).node.close();
  }
});
