import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { temporaryFolder } from '@quorate/test-kit';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { RaftNodeOptions } from '../../driver/options.js';
import { RaftNode } from '../../node/raft-node.js';
import {
  eventsOf,
  failoverElections,
  listOf,
  TestCluster,
  type TestNode,
  until,
  untilEvent,
  untilReady,
  word,
} from '../../node/test/cluster.js';
import { FakeClock } from '../../node/test/fake-clock.js';
import { KeptWords } from '../../node/test/snapshots.js';
import { fileLog, fileSnapshots } from '../../storage/disk-stores.js';
import { memoryLog } from '../../storage/memory-log.js';
import { forgetCluster } from '../../storage/recovery/forget-cluster.js';
import { recoverVolume } from '../../storage/recovery/recover.js';
import { memorySnapshots } from '../../storage/snapshots/memory-snapshots.js';

/** The wait does not end while a test runs. */
const endlessWait = { foundingWaitMs: 600_000 };

let folder: string;
let cluster: TestCluster;
let old: [TestNode, TestNode, TestNode];
let oldId: string;

beforeEach(async () => {
  folder = temporaryFolder(onTestFinished);
  cluster = new TestCluster(failoverElections);
  const first = await start('n1');
  await first.node.bootstrap();
  const second = await cluster.join(await start('n2'), first);
  old = [first, second, await cluster.join(await start('n3'), first)];
  const { index } = await first.node.propose(word('before'));
  for (const each of old) await until(each, ({ durableIndex }) => durableIndex >= index);
  oldId = first.node.status.clusterId!;
});
afterEach(() => cluster[Symbol.asyncDispose]());

function storesOf(volume: string) {
  const dir = join(folder, volume);
  return { log: fileLog({ dir }), snapshots: fileSnapshots({ dir: join(dir, 'snapshots') }) };
}

type Start = Partial<RaftNodeOptions<number>> & { readonly volume?: string };

async function start(id: string, { volume = id, ...options }: Start = {}): Promise<TestNode> {
  const words = new KeptWords();
  const stores = storesOf(volume);
  return { ...(await cluster.open(id, { ...stores, stateMachine: words, ...options })), words };
}

const stop = (...nodes: TestNode[]) => Promise.all(nodes.map(({ node }) => node.close()));

async function recover(id: string, volume = id): Promise<string> {
  const { snapshots } = storesOf(volume);
  const dir = join(folder, volume);
  return (await recoverVolume({ id, dir, snapshots, reason: 'a test' })).newClusterId;
}

async function backUp(): Promise<Buffer> {
  await old[0].node.snapshot();
  return buffer(old[0].node.exportSnapshot());
}

function restore(id: string, volume: string, backup: Buffer) {
  return RaftNode.restore({ id, ...storesOf(volume), source: Readable.from([backup]) });
}

async function restartWithout(stopped: TestNode, clusterId: string): Promise<TestNode> {
  const { id } = stopped;
  await stop(stopped);
  await forgetCluster({ id, dir: join(folder, id), clusterId });
  return start(id);
}

async function expectServes(each: TestNode, ...words: string[]): Promise<void> {
  await untilReady(each);
  await each.node.propose(word(words.at(-1)!));
  expect(await each.node.read(() => each.words.list)).toEqual(['before', ...words]);
}

async function expectStops(each: TestNode, reason: string): Promise<void> {
  await until(each, ({ removed }) => removed);
  expect(each.node.unreadiness).toContain(reason);
  await expect(each.node.propose(word('never'))).rejects.toThrow(reason);
  await expect(each.node.read(() => 0, { consistency: 'local' })).rejects.toThrow(reason);
}

const expectReplaced = (each: TestNode, by: string | null) =>
  expectStops(each, `has replaced its cluster with the cluster ${by}`);

/** All nodes stop. Then n1 is recovered, and takes a write. */
async function takenOver() {
  await stop(...old);
  const newId = await recover('n1');
  const successor = await start('n1');
  await expectServes(successor, 'after');
  return { successor, newId };
}

/** n2 and n3 have returned behind a cut link, have taken a write, and have then met the successor. */
async function contested() {
  const { successor, newId } = await takenOver();
  const added = await cluster.join(await start('n4'), successor);
  cluster.isolate(successor);
  const returned = [await start('n2'), await start('n3')] as const;
  await expectServes(returned[0], 'meanwhile');
  cluster.network.heal();
  for (const each of returned) await expectReplaced(each, newId);
  for (const each of [successor, added]) await expectStops(each, `forget-cluster ${oldId}`);
  return { successor, added, returned, newId };
}

it('the returning majority of a recovered cluster stops, and can join it with empty volumes', async () => {
  const { successor, newId } = await takenOver();
  const returned = [await start('n2'), await start('n3')] as const;
  for (const each of returned) await expectReplaced(each, newId);
  await stop(returned[0]);
  const emptied = await cluster.join(await start('n2', { volume: 'empty' }), successor);
  await expectServes(emptied, 'after', 'next');
  expect(eventsOf(successor, 'founded-twice')).toEqual([]);
});

it('a replaced node stays stopped after a restart, and when the node that it met is emptied', async () => {
  const { successor, newId } = await takenOver();
  const returned = await start('n2');
  await expectReplaced(returned, newId);
  await stop(successor, returned);
  const restarted = await start('n2');
  await expectReplaced(restarted, newId);
  // An ordinary claim would end with the first probe. The probes of n1 have the same pace.
  const transport = cluster.network.transport('n1:1');
  const probe = vi.spyOn(transport, 'probe');
  await start('n1', { volume: 'empty', transport });
  await expect.poll(() => probe.mock.calls.length, { timeout: 50_000 }).toBeGreaterThan(2);
  await expectReplaced(restarted, newId);
});

it('a member that has joined the successor later stops the old nodes too', async () => {
  const { successor, newId } = await takenOver();
  await cluster.join(await start('n2', { volume: 'empty' }), successor);
  await stop(successor);
  await expectReplaced(await start('n3'), newId);
});

it('a second recovery replaces both earlier clusters, and neither stops it', async () => {
  const { successor } = await takenOver();
  await stop(await cluster.join(await start('n4'), successor), successor);
  const latestId = await recover('n1');
  const latest = await start('n1');
  await untilReady(latest);
  for (const id of ['n2', 'n4']) await expectReplaced(await start(id), latestId);
  await expectServes(latest, 'after', 'next');
});

it('a node that is recovered by mistake yields, also after a restart during its wait', async () => {
  await stop(old[0]);
  await recover('n1');
  await cluster.leaderOf(old[1], old[2]);
  cluster.isolate(old[0]);
  const waiting = await start('n1', endlessWait);
  expect(waiting.node.unreadiness).toContain('it was recovered, and waits');
  await expect(waiting.node.campaign({ timeoutMs: 100 })).rejects.toThrow('it was recovered');
  await stop(waiting);
  cluster.network.heal();
  const mistaken = await start('n1', endlessWait);
  await expectStops(mistaken, `second cluster, ${oldId}`);
  await stop(mistaken);
  await untilEvent(await start('n1'), 'connection-refused');
  await expectServes(old[1], 'next');
  expect(old.flatMap((each) => eventsOf(each, 'founded-twice'))).toEqual([]);
});

/** A close waits for the real disk, so a fake clock that kept running could reach its timeout. */
async function closeOn(clock: FakeClock, node: { close(): Promise<void> }): Promise<void> {
  await Promise.all([node.close(), clock.pass(2000)]);
}

it('the time in which the event loop is blocked does not use up the wait', async () => {
  await stop(...old);
  await recover('n1');
  const clock = new FakeClock();
  const recovered = await start('n1', { clock, foundingWaitMs: 2000 });
  const { term } = recovered.node.status;
  clock.sleep(10_000);
  await clock.pass(2500);
  expect(recovered.node.status.term).toBe(term);
  await clock.pass(500);
  expect(recovered.node.status.term).toBe(term + 1);
  await closeOn(clock, recovered.node);
});

it('a restored node waits three seconds before it serves', async () => {
  const source = Readable.from([await backUp()]);
  await stop(...old);
  const stores = { log: memoryLog(), snapshots: memorySnapshots() };
  await RaftNode.restore({ id: 'n1', ...stores, source });
  const clock = new FakeClock();
  const restored = await start('n1', { ...stores, clock, foundingWaitMs: 2000 });
  await clock.pass(2900);
  const { role } = restored.node.status;
  await clock.pass(500);
  const roles = [role, restored.node.status.role];
  await closeOn(clock, restored.node);
  expect(roles).toEqual(['follower', 'leader']);
});

it('a recovered node that has yielded begins its wait again when the old cluster is gone', async () => {
  await stop(old[0]);
  await recover('n1');
  await cluster.leaderOf(old[1], old[2]);
  const recovered = await start('n1', endlessWait);
  await expectStops(recovered, `second cluster, ${oldId}`);
  await stop(old[1], old[2]);
  for (const id of ['n2', 'n3']) await start(id, { volume: `empty-${id}` });
  await untilEvent(recovered, 'second-cluster-gone');
  expect(eventsOf(recovered, 'founding-waits')).toHaveLength(2);
});

it('a cluster that has taken over does not wait again after a restart', async () => {
  const { successor } = await takenOver();
  await stop(successor);
  await expectServes(await start('n1', endlessWait), 'after', 'next');
});

it.each(['recovered', 'restored'])(
  'a %s node takes over although a member without a leader contacts it during the wait',
  async (how) => {
    const backup = await backUp();
    await stop(...old);
    await (how === 'recovered' ? recover('n1') : restore('n1', how, backup));
    const leftover = await start('n2');
    const volume = how === 'recovered' ? 'n1' : how;
    const successor = await start('n1', { volume, foundingWaitMs: 500 });
    await expectServes(successor, 'after');
    await expectReplaced(leftover, successor.node.status.clusterId);
  },
);

it('a restored node without a list yields to its old cluster if that has a leader', async () => {
  const backup = await backUp();
  await stop(old[0]);
  await cluster.leaderOf(old[1], old[2]);
  await restore('n1', 'restored', backup);
  const mistaken = await start('n1', { volume: 'restored', foundingWaitMs: 1000 });
  expect(await untilEvent(mistaken, 'founding-waits')).toMatchObject({
    why: 'restored-beside-cluster',
  });
  await expectServes(old[1], 'next');
});

it('a restored cluster of several nodes stops an old node through a member that began empty', async () => {
  const backup = await backUp();
  await stop(...old);
  await restore('n1', 'restored', backup);
  const initialMembers = listOf('n1', 'n2');
  const founder = await start('n1', { volume: 'restored', initialMembers });
  const other = await start('n2', { volume: 'empty', initialMembers });
  await expectServes(other, 'after');
  await stop(founder);
  await expectReplaced(await start('n3'), other.node.status.clusterId);
});

it('after both clusters have stopped, forgetting the old one keeps the successor', async () => {
  const { successor, added, returned, newId } = await contested();
  await restartWithout(successor, oldId);
  await expectServes(added, 'after', 'next');
  for (const each of returned) await expectReplaced(each, newId);
});

it('after both clusters have stopped, forgetting the successor keeps the old one', async () => {
  const { successor, added, returned, newId } = await contested();
  const kept = await restartWithout(returned[0], newId);
  await restartWithout(returned[1], newId);
  await expectServes(kept, 'meanwhile', 'next');
  for (const each of [successor, added]) await expectStops(each, 'quorate recover');
});

it('after both clusters have stopped, recovering the old one keeps its data at higher indexes', async () => {
  const { successor, added, returned } = await contested();
  await stop(...returned);
  const { commitIndex } = successor.node.status;
  await recover('n2');
  const kept = await start('n2');
  await expectServes(kept, 'meanwhile', 'next');
  expect(kept.node.status.commitIndex).toBeGreaterThan(commitIndex);
  for (const each of [successor, added]) expect(each.node.status.leader).toBeNull();
});

it('a forgotten successor that still serves stops the node again', async () => {
  const { newId } = await takenOver();
  const returned = await start('n2');
  await expectReplaced(returned, newId);
  await expectReplaced(await restartWithout(returned, newId), newId);
});

it('a recovered copy at another address serves, and contacts only its own former address', async () => {
  await stop(old[0]);
  cpSync(join(folder, 'n1'), join(folder, 'copy'), { recursive: true });
  await recover('n1', 'copy');
  const transport = cluster.network.transport('staging:1');
  const probe = vi.spyOn(transport, 'probe');
  const copy = await start('n1', { volume: 'copy', transport, foundingWaitMs: 1000 });
  await expectServes(copy, 'staged');
  await expectServes(old[1], 'next');
  expect(new Set(probe.mock.calls.flat())).toEqual(new Set(['n1:1']));
});

it('a copy stops asking at its former address when the original responds there', async () => {
  const stores = { log: memoryLog(), snapshots: memorySnapshots() };
  await RaftNode.restore({ id: 'n1', ...stores, source: Readable.from([await backUp()]) });
  const transport = cluster.network.transport('staging:1');
  const probe = vi.spyOn(transport, 'probe');
  const clock = new FakeClock();
  const copy = await start('n1', { ...stores, transport, clock });
  await probe.mock.results[0]!.value;
  await clock.pass(5000);
  await closeOn(clock, copy.node);
  expect(probe.mock.calls).toEqual([['n1:1']]);
  await expectServes(old[0], 'next');
});

it('a cluster that a drill at an outdated listed address has stopped resumes as its error advises', async () => {
  await restore('n3', 'drill', await backUp());
  const transport = cluster.network.transport('left:1');
  const drill = await start('n3', { volume: 'drill', transport });
  await expectServes(drill, 'drilled');
  const drillId = drill.node.status.clusterId!;
  await stop(...old);
  const outdated = [...listOf('n1', 'n2'), { id: 'n3', address: 'left:1' }];
  const stopped = await Promise.all(
    ['n1', 'n2'].map((id) => start(id, { initialMembers: outdated })),
  );
  for (const each of stopped) await expectReplaced(each, drillId);
  expect(stopped[0]!.node.unreadiness).toMatch(
    new RegExp(
      `n3 at left:1.* stop the copy, and correct .* forget-cluster ${drillId}.* Otherwise, join .* aside`,
    ),
  );

  await stop(drill, ...stopped);
  const initialMembers = listOf('n1', 'n2', 'n3');
  for (const { id } of stopped) {
    await forgetCluster({ id, dir: join(folder, id), clusterId: drillId });
  }
  const resumed = await Promise.all(initialMembers.map(({ id }) => start(id, { initialMembers })));
  await expectServes(resumed[0]!, 'next');
  for (const each of resumed) await untilReady(each);
});

it('a successor stops an old node at the address that the list of that node gives it', async () => {
  await stop(...old);
  const newId = await recover('n1');
  const successor = await start('n1', { transport: cluster.network.transport('moved:1') });
  await expectServes(successor, 'after');
  const initialMembers = [{ id: 'n1', address: 'moved:1' }, ...listOf('n2', 'n3')];
  await expectReplaced(await start('n2', { initialMembers }), newId);
  await expectServes(successor, 'after', 'next');
});

/** Stops the old cluster, and gives n1 and n2 each a volume `new-ID` with a cluster of its own. */
async function replaceTwice(how: string): Promise<void> {
  const backup = await backUp();
  await stop(...old);
  for (const id of ['n1', 'n2']) {
    if (how === 'restored') await restore(id, `new-${id}`, backup);
    else {
      cpSync(join(folder, id), join(folder, `new-${id}`), { recursive: true });
      await recover(id, `new-${id}`);
      if (how === 'recovered twice') await recover(id, `new-${id}`);
    }
  }
}

it.each(['recovered', 'recovered twice', 'restored'])(
  'a second node that is %s without a list yields to the first one, and never serves',
  async (how) => {
    await replaceTwice(how);
    const first = await start('n1', { volume: 'new-n1' });
    await expectServes(first, 'after');
    const second = await start('n2', { volume: 'new-n2', foundingWaitMs: 3000 });
    const options = { timeout: 50_000 };
    await expect
      .poll(() => second.node.unreadiness, options)
      .toContain(first.node.status.clusterId);
    expect(eventsOf(second, 'role-changed')).toEqual([]);
    await expectServes(first, 'after', 'next');
  },
);

it.each(['recovered', 'restored'])(
  'of two %s nodes that have both taken over, at most one keeps serving when they meet',
  async (how) => {
    await replaceTwice(how);
    const first = await start('n1', { volume: 'new-n1' });
    cluster.isolate(first);
    const both = [first, await start('n2', { volume: 'new-n2' })];
    for (const each of both) await untilReady(each);
    cluster.network.heal();
    const hasOneStopped = () => both.some(({ node }) => node.status.removed);
    await expect.poll(hasOneStopped, { timeout: 50_000 }).toBe(true);
  },
);

/** Starts a node whose recorded address is only another name for the address that it advertises. */
function startByName(id: string, options: Start = {}, resolves = () => true) {
  const transport = cluster.network.transport(`${id}-host:1`);
  const probeAt = transport.probe.bind(transport);
  transport.probe = (address) =>
    probeAt(resolves() ? address.replace(/^(n\d):/, '$1-host:') : address);
  return start(id, { volume: `new-${id}`, transport, ...options });
}

it.each(['recovered', 'restored'])(
  'a second %s node yields to the first one at once if both were added by another name',
  async (how) => {
    await replaceTwice(how);
    const first = await startByName('n1');
    await expectServes(first, 'after');
    const clock = new FakeClock();
    const second = await startByName('n2', { clock });
    const { clusterId } = first.node.status;
    const notes = () => readFileSync(join(folder, 'new-n2', 'notes.json'), 'utf8');
    await expect.poll(notes, { timeout: 50_000 }).toContain(clusterId);
    await clock.pass(5000);
    expect(second.node.unreadiness).toContain(clusterId);
    await closeOn(clock, second.node);
    await expectServes(first, 'after', 'next');
  },
);

it('two recovered nodes meet after a restart, although their names resolve only later', async () => {
  await replaceTwice('recovered');
  let resolves = false;
  const startBoth = () =>
    Promise.all(['n1', 'n2'].map((id) => startByName(id, {}, () => resolves)));
  const firstRuns = await startBoth();
  for (const each of firstRuns) await untilReady(each);
  await stop(...firstRuns);
  const both = await startBoth();
  for (const each of both) await untilReady(each);
  resolves = true;
  const hasOneStopped = () => both.some(({ node }) => node.status.removed);
  await expect.poll(hasOneStopped, { timeout: 50_000 }).toBe(true);
});

it('a contested node that meets itself at its former address does not become its own claimant', async () => {
  const { successor } = await takenOver();
  cluster.isolate(successor);
  const returned = [await start('n2'), await start('n3')] as const;
  await expectServes(returned[0], 'meanwhile');
  cluster.network.heal();
  await expectStops(successor, `forget-cluster ${oldId}`);
  await stop(successor, ...returned);
  let probes = 0;
  const restarted = await startByName('n1', { volume: 'n1' }, () => ++probes > 0);
  await expect.poll(() => probes, { timeout: 50_000 }).toBeGreaterThan(1);
  await stop(restarted);
  const notes = readFileSync(join(folder, 'n1', 'notes.json'), 'utf8');
  expect(notes).toContain('predecessor');
  expect(notes).not.toContain('witness');
});

it('an unrelated cluster at the address of a former member does not stop a recovered node', async () => {
  await stop(...old);
  await recover('n1');
  const unrelated = await start('n2', { volume: 'empty' });
  await unrelated.node.bootstrap();
  const transport = cluster.network.transport('n1:1');
  const probe = vi.spyOn(transport, 'probe');
  const successor = await start('n1', { transport });
  await expect.poll(() => probe.mock.calls.length, { timeout: 50_000 }).toBeGreaterThan(2);
  await expectServes(successor, 'after');
});

it('a successor forgets its former members when it adds a member', async () => {
  const { successor } = await takenOver();
  const former = () => successor.node.status.configuration.formerMembers;
  expect(former()).toEqual(listOf('n1', 'n2', 'n3'));
  await cluster.join(await start('n4'), successor);
  expect(former()).toBeUndefined();
});
