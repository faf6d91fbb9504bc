import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memoryLog, memorySnapshots, type RaftNode, tcpTransport } from '@quorate/raft';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { freePorts } from '../../tools/test-kit/index.mjs';
import * as tour from './tour.js';

/** On a busy machine, the nodes in this process may pause longer than the default timeouts. */
const steadyElections = { electionMs: [5000, 10_000] } as const;

let dir: string;
const opened: { close(): Promise<void> }[] = [];

beforeEach(async () => (dir = await mkdtemp(join(tmpdir(), 'quorate-tour-'))));

afterEach(async () => {
  await Promise.all(opened.splice(0).map((node) => node.close()));
  await rm(dir, { recursive: true, force: true });
});

async function open(id: string) {
  const member = await tour.open(id, join(dir, id), 0);
  member.node.reconfigure({ timing: steadyElections });
  opened.push(member.node);
  return member;
}

/** Opens n2, adds it to the cluster of `node` and waits until it is a voter. */
async function addSecondVoter(node: RaftNode<number>) {
  const second = await open('n2');
  await tour.addMember(node, second.node.status.address);
  for await (const { configuration } of second.node.watch()) {
    const voters = configuration.members.filter(({ role }) => role === 'voter');
    if (voters.length === 2) return second;
  }
  throw new Error('n2 closed before it was a voter');
}

test('the examples for writes, reads, sessions and idempotency keys work', async () => {
  const { node, words } = await open('n1');
  await tour.bootstrap(node);
  const { index, result } = await tour.write(node);
  expect(result).toBe(1);
  expect(await tour.writeOrExplain(node)).toBe('counted: 2');
  expect(await tour.exactlyOnce(node)).toBe(1);
  const [first, again] = await tour.underKey(node, 'order 17');
  expect(again).toEqual(first);
  expect(await tour.read(node, words, index)).toEqual([2, 2]);
  tour.tune(node);
});

test('the snapshot of the example is not changed by commands between its chunks', () => {
  const [words, restored] = [new tour.WordCount(), new tour.WordCount()];
  const count = (word: string) => words.apply({ index: 1, term: 1, data: Buffer.from(word) });
  for (let n = 1; n <= 2500; n++) count(`word ${n}`);
  const restoration = restored.restore();
  for (const chunk of words.snapshot()) {
    restoration.write(chunk);
    count('word 2500');
  }
  restoration.finish();
  expect([restored.count('word 2500'), words.count('word 2500')]).toEqual([1, 4]);
});

test('the example for a list of initial members founds a cluster of three', async () => {
  const port = await freePorts(3);
  const hosts = [0, 1, 2].map((n) => `127.0.0.1:${port + n}`) as [string, string, string];
  const nodes = await Promise.all(
    hosts.map((_, n) => {
      const id = `n${n + 1}`;
      const transport = tcpTransport({ listen: { host: '127.0.0.1', port: port + n } });
      const stores = { log: memoryLog(), snapshots: memorySnapshots() };
      const stateMachine = new tour.WordCount();
      const options = { id, ...stores, transport, stateMachine, timing: steadyElections };
      return tour.openInitialMember(options, hosts);
    }),
  );
  opened.push(...nodes);
  const [first] = nodes as [RaftNode<number>];
  expect(await tour.write(first)).toMatchObject({ result: 1 });
  expect(first.status.configuration.members).toHaveLength(3);
});

test('the example for a leadership transfer makes n2 the leader', async () => {
  const { node } = await open('n1');
  await tour.bootstrap(node);
  const second = await addSecondVoter(node);
  await tour.transferAndClose(node);
  expect(second.node.status.leader?.id).toBe('n2');
});

test('the example for an election on request makes n2 the leader', async () => {
  const { node } = await open('n1');
  await tour.bootstrap(node);
  const second = await addSecondVoter(node);
  const term = await tour.campaign(second.node);
  for await (const { role, term: currentTerm } of second.node.watch()) {
    if (role !== 'leader') continue;
    expect(currentTerm).toBeGreaterThanOrEqual(term);
    return;
  }
});

test('the examples for backup and restore create a new cluster with the data', async () => {
  const { node } = await open('n1');
  await tour.bootstrap(node);
  await tour.write(node);
  await tour.backUp(node, join(dir, 'backup'));
  await opened.pop()?.close();

  await tour.restore(join(dir, 'backup'), join(dir, 'new'), '127.0.0.1:9000');
  const restored = await tour.open('n1', join(dir, 'new'), 0);
  opened.push(restored.node);
  expect(await restored.node.read(() => restored.words.count('quorum'))).toBe(1);
});

test('the example for a lost quorum recovers one of two members with its data', async () => {
  const { node } = await open('n1');
  await tour.bootstrap(node);
  await tour.write(node);
  await addSecondVoter(node);
  await Promise.all(opened.splice(0).map((each) => each.close()));

  const { plan, record } = await tour.recover(join(dir, 'n1'), '127.0.0.1:9000');
  expect(plan.members.map(({ id }) => id)).toEqual(['n1', 'n2']);
  expect(record.newClusterId).not.toBe(plan.clusterId);
  const recovered = await open('n1');
  expect(await recovered.node.read(() => recovered.words.count('quorum'))).toBe(1);
});

test('the example for watching a node ends when its signal is aborted', async () => {
  const { node } = await open('n1');
  const stop = new AbortController();
  const following = tour.follow(node, stop.signal);
  await tour.bootstrap(node);
  stop.abort();
  expect((await following).length).toBeGreaterThan(0);
});

test('the example for a tap sees that a write is appended and committed', async () => {
  const { node } = await open('n1');
  await tour.bootstrap(node);
  const { seen, end } = tour.tap(node);
  const { index } = await tour.write(node);
  expect(seen[0]).toBe(`${index} entries, ${index - 1} committed`);
  expect(seen.at(-1)).toBe(`${index} entries, ${index} committed`);
  end();
});

test('the examples in docs/library/raft-node.md are identical to the tested code', async () => {
  const page = await readFile(new URL('../../docs/library/raft-node.md', import.meta.url), 'utf8');
  const files = ['stock.ts', '../nest/src/stock.spec.ts', 'tour.ts'];
  const code = (
    await Promise.all(files.map((name) => readFile(new URL(name, import.meta.url), 'utf8')))
  ).join('');
  const shown = [...page.matchAll(/```ts\n(.*?)```/gs)].map(([, block = '']) => block.trim());
  const regions = [...code.matchAll(/\/\/ #region .*?\n(.*?)\n *\/\/ #endregion/gs)];
  expect(shown.map((block) => block.replace(/^import .*\n\n/, ''))).toEqual(
    regions.map(([, region = '']) => withoutIndent(region)),
  );
});

function withoutIndent(code: string): string {
  const indent = /^ */.exec(code)?.[0] ?? '';
  return code.replaceAll(`\n${indent}`, '\n').trim();
}
