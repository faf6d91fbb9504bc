import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { memoryLog } from '../../storage/memory-log.js';
import { memorySnapshots } from '../../storage/snapshots/memory-snapshots.js';
import { RaftNode } from '../raft-node.js';
import {
  failoverElections,
  listOf,
  TestCluster,
  type TestNode,
  untilEvent,
  untilReady,
  word,
} from '../test/cluster.js';
import { KeptWords } from '../test/snapshots.js';

const three = listOf('n1', 'n2', 'n3');
let cluster: TestCluster;
let old: [TestNode, TestNode, TestNode];
let monday: Buffer;

beforeEach(async () => {
  cluster = new TestCluster(failoverElections);
  old = [await start('n1'), await start('n2'), await start('n3')];
  for (const each of old) await untilReady(each);
  monday = await backupAfter('monday');
});
afterEach(() => cluster[Symbol.asyncDispose]());

async function backupAfter(text: string): Promise<Buffer> {
  const [{ node }] = old;
  await node.propose(word(text));
  await node.snapshot();
  return buffer(node.exportSnapshot());
}

/** Starts a node on a new volume, into which the backup is restored if there is one. */
async function start(id: string, backup?: Buffer, initialMembers = three): Promise<TestNode> {
  const stores = { log: memoryLog(), snapshots: memorySnapshots() };
  if (backup) await RaftNode.restore({ id, ...stores, source: Readable.from([backup]) });
  const words = new KeptWords();
  return { ...(await cluster.open(id, { ...stores, stateMachine: words, initialMembers })), words };
}

const stop = (nodes: readonly TestNode[]) => Promise.all(nodes.map(({ node }) => node.close()));

async function expectOneCluster(nodes: readonly TestNode[], words: readonly string[]) {
  for (const each of nodes) await untilReady(each);
  await nodes[0]!.node.propose(word('next'));
  for (const each of nodes) {
    expect(await each.node.read(() => each.words.list)).toEqual([...words, 'next']);
  }
}

it.each([['n1 n2 n3'], ['n1'], ['n3']])(
  'listed nodes become one cluster with the data of a backup that was restored on %s',
  async (restored) => {
    await stop(old);
    const nodes: TestNode[] = [];
    for (const { id } of three) {
      nodes.push(await start(id, restored.includes(id) ? monday : undefined));
    }
    await expectOneCluster(nodes, ['monday']);
  },
);

it('nodes with different backups found no cluster until one of them is started with an empty volume', async () => {
  const tuesday = await backupAfter('tuesday');
  await stop(old);
  const others = [await start('n2', tuesday), await start('n3')];
  const first = await start('n1', monday);
  expect(await untilEvent(first, 'founding-waits')).toMatchObject({ why: 'different-backups' });
  await stop([first]);
  await expectOneCluster([await start('n1'), ...others], ['monday', 'tuesday']);
});

it('a restored node beside running members serves nothing, and returns with an empty volume', async () => {
  await backupAfter('tuesday');
  const [first, second, third] = old;
  await stop([first]);
  const restored = await start('n1', monday);
  await untilEvent(restored, 'founding-waits');
  const advice = 'stop n1 and start it with an empty volume';
  expect(restored.node.unreadiness).toContain(advice);
  await expect(restored.node.read(() => 0, { consistency: 'local' })).rejects.toThrow(advice);
  await expect(second.node.membership.add(three[0]!)).rejects.toThrow('restored from a backup');
  await stop([restored]);
  await expectOneCluster([await start('n1'), second, third], ['monday', 'tuesday']);
});

it('a restored cluster continues when the majority of the old cluster returns, which stops', async () => {
  await stop(old);
  const restored = await start('n1', monday, []);
  await untilReady(restored);
  for (const { id, log } of old.slice(1)) {
    const returned = await cluster.open(id, { log });
    await untilEvent(returned, 'founded-twice');
    expect(returned.node.unreadiness).toContain('a restore has replaced its cluster');
  }
  await expectOneCluster([restored], ['monday']);
});

it('each restore of one backup continues above all indexes that were used before', async () => {
  let { index: highest } = await old[0].node.propose(word('lost'));
  await stop(old);
  for (let round = 0; round < 2; round++) {
    const { node } = await start('n1', monday, []);
    const { index } = await node.propose(word('a'));
    expect(index).toBeGreaterThan(highest + 1000);
    highest = index;
    await node.close();
  }
});
