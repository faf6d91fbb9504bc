import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { memoryLog, memorySnapshots, RaftNode, tcpTransport } from '@quorate/raft';
import { freePorts, temporaryFolder } from '@quorate/test-kit';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { Authority } from '../../libs/raft/src/transport/test/certificates.js';
import * as tour from './tour.js';

/** On a busy machine, the nodes in this process may pause longer than the default timeouts. */
const steadyElections = { electionMs: [5000, 10_000] } as const;

let dir: string;
const opened: { close(): Promise<void> }[] = [];

beforeEach(() => {
  dir = temporaryFolder(onTestFinished);
});

afterEach(async () => {
  await Promise.all(opened.splice(0).map((node) => node.close()));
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
  await hasVoters(second.node, 2);
}

async function hasVoters(node: RaftNode<number>, count: number) {
  for await (const { configuration, commitIndex } of node.watch()) {
    const voters = configuration.members.filter(({ role }) => role === 'voter');
    if (voters.length === count && commitIndex >= configuration.index) return;
  }
  throw new Error(`The node closed before it had ${count} voters.`);
}

test('the examples for writes, reads, sessions and idempotency keys work', async () => {
  const { node, words } = await open('n1');
  await node.bootstrap();
  const { index, result } = await node.propose(tour.word('quorum'));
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
  expect(await first.propose(tour.word('quorum'))).toMatchObject({ result: 1 });
  expect(first.status.configuration.members).toHaveLength(3);
});

test('the examples for backup and restore create a new cluster with the data', async () => {
  const { node } = await open('n1');
  await node.bootstrap();
  await node.propose(tour.word('quorum'));
  await tour.backUp(node, join(dir, 'backup'));
  await opened.pop()?.close();

  await tour.restore(join(dir, 'backup'), join(dir, 'new'), '127.0.0.1:9000');
  const restored = await tour.open('n1', join(dir, 'new'), 0);
  opened.push(restored.node);
  expect(await restored.node.read(() => restored.words.count('quorum'))).toBe(1);
});

test('the example for backup keeps the previous backup when it fails', async () => {
  const { node } = await open('n1');
  await node.bootstrap();
  const path = join(dir, 'backup');
  await tour.backUp(node, path);
  const previous = readFileSync(path);
  vi.spyOn(node, 'exportSnapshot').mockImplementation(async function* () {
    yield previous.subarray(0, 1);
    await stat(join(dir, 'missing'));
  });
  await expect(tour.backUp(node, path)).rejects.toThrow('ENOENT');
  expect(readFileSync(path)).toEqual(previous);
});

test('the example for a lost quorum recovers one of two members with its data', async () => {
  const { node } = await open('n1');
  await node.bootstrap();
  await node.propose(tour.word('quorum'));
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
  await node.bootstrap();
  stop.abort();
  expect((await following).length).toBeGreaterThan(0);
});

test('the example for several changes replaces the voter n3 by n4', async () => {
  const { node } = await open('n1');
  await node.bootstrap();
  const addressOf = async (id: string) => (await open(id)).node.status.address;
  await node.membership.add({ id: 'n3', address: await addressOf('n3') });
  await node.membership.add({ id: 'n4', address: await addressOf('n4'), learner: true });
  await hasVoters(node, 2);
  await tour.change(node);
  expect(node.status.configuration.members).toMatchObject([
    { id: 'n1', role: 'voter' },
    { id: 'n4', role: 'voter' },
  ]);
});

test('the example for TLS listens with the certificate of its node', async () => {
  const tls = await (await Authority.create('cluster')).issue('n1');
  const transport = tour.withTls('127.0.0.1', 0, tls);
  const stateMachine = { apply: () => 0 };
  const node = await RaftNode.open({ id: 'n1', stateMachine, log: memoryLog(), transport });
  opened.push(node);
  const [host, port] = node.status.address.split(':');
  const socket = connect({ ...tls, host, port: Number(port), servername: 'n1' });
  await once(socket, 'secureConnect');
  socket.destroy();
});

test('the example for a test suite passes its first case with the file log', async () => {
  const cases: (() => Promise<void>)[] = [];
  tour.trySuite((_, run) => cases.push(run), dir);
  await cases[0]!();
});
