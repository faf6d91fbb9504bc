import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Limits } from '../core/options.js';
import { memoryLog } from '../storage/memory-log.js';
import type { LogStore } from '../storage/log-store.js';
import type { OwnAddress } from '../storage/recovery/own-address.js';
import { RaftNode } from './raft-node.js';
import {
  failoverElections,
  hasApplied,
  isVoter,
  leads,
  TestCluster,
  until,
  untilEvent,
  word,
} from './test/cluster.js';
import { KeptWords, TestSnapshots } from './test/snapshots.js';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster(failoverElections);
});
afterEach(() => cluster[Symbol.asyncDispose]());

const limits = { snapshotEntries: 10, trailingEntries: 0 };
const longLog = { limits: { ...limits, snapshotPercent: 1_000_000 } };

/** Opens a node with a snapshot store: a new one, or a restarted one if its log and snapshots are given. */
async function open(
  id: string,
  { log = memoryLog(), snapshots = new TestSnapshots() } = {},
  options: { readonly limits?: Partial<Limits> } = { limits },
) {
  const stateMachine = new KeptWords();
  const opened = await cluster.open(id, { log, snapshots, stateMachine, ...options });
  return { ...opened, words: stateMachine, snapshots };
}

async function bootstrapped() {
  const first = await open('n1');
  await first.node.bootstrap();
  return first;
}

async function write(node: RaftNode<number>, count: number): Promise<void> {
  for (let i = 0; i < count; i++) await node.propose(word(`w${i}`));
}

describe('a node with a snapshot store', () => {
  it('takes snapshots automatically, and compacts its log', async () => {
    const first = await bootstrapped();
    await write(first.node, 100);
    const status = await until(first, ({ snapshotIndex }) => snapshotIndex >= 90);
    expect(status.lastIndex - status.firstIndex).toBeLessThan(30);
  });

  it('keeps a long log only on disk, and still restarts and takes a new member', async () => {
    const stores = { log: memoryLog(), snapshots: new TestSnapshots() };
    const first = await open('n1', stores, longLog);
    await first.node.bootstrap();
    await write(first.node, 100);
    const status = await until(first, ({ firstIndex }) => firstIndex > 80);
    expect(status.snapshotIndex).toBeLessThan(20);
    await first.node.close();
    const again = await open('n1', stores, longLog);
    expect(await again.node.read(() => again.words.list)).toHaveLength(100);
    await until(again, ({ firstIndex }) => firstIndex > 80);
    const second = await open('n2');
    await cluster.join(second, again);
    expect(await second.node.read(() => second.words.list)).toEqual(again.words.list);
  });

  it('keeps its log in memory while its snapshots fail', async () => {
    const first = await open('n1', {}, { limits: { ...limits, snapshotPercent: 100 } });
    first.snapshots.saveError = new Error('no space');
    await first.node.bootstrap();
    await write(first.node, 50);
    expect(first.node.status.firstIndex).toBe(1);
  });

  it('keeps on disk the entries that left the memory while a snapshot was saved', async () => {
    const stores = { log: memoryLog(), snapshots: new TestSnapshots() };
    const first = await open('n1', stores, longLog);
    await first.node.bootstrap();
    await first.node.snapshot();
    await write(first.node, 1);
    vi.spyOn(stores.snapshots, 'save').mockImplementationOnce(async (meta, chunks) => {
      await write(first.node, 50);
      await until(first, ({ firstIndex }) => firstIndex > 30);
      return stores.snapshots.save(meta, chunks);
    });
    await first.node.snapshot();
    await write(first.node, 1);
    await first.node.close();
    const again = await open('n1', stores, longLog);
    expect(await again.node.read(() => again.words.list)).toHaveLength(52);
  });

  it('stops evicting entries when a later snapshot fails, and serves a new member after the retry', async () => {
    const first = await open('n1', {}, longLog);
    await first.node.bootstrap();
    await write(first.node, 50);
    await until(first, ({ firstIndex }) => firstIndex > 30);
    first.snapshots.saveError = new Error('no space');
    await expect(first.node.snapshot()).rejects.toThrow('no space');
    await write(first.node, 50);
    expect(first.node.status.firstIndex).toBeLessThan(50);
    const second = await open('n2');
    await first.node.membership.add({
      id: 'n2',
      address: second.node.status.address,
      learner: true,
    });
    first.snapshots.saveError = null;
    await until(second, () => second.words.list.length === 100);
  });

  it.each([
    [1, 256],
    [512, 512],
    [4096, 1024],
  ])(
    'with appends of %i KiB, sends a large snapshot in pieces of %i KiB',
    async (append, piece) => {
      const options = { limits: { trailingEntries: 0, maxAppendBytes: append * 1024 } };
      const { node, snapshots } = await open('n1', {}, options);
      await node.bootstrap();
      vi.spyOn(snapshots, 'save').mockImplementationOnce(async (meta, chunks) => ({
        ...(await snapshots.save(meta, chunks)),
        bytes: 2 ** 30,
      }));
      await node.snapshot();
      const read = vi.spyOn(snapshots, 'read').mockRejectedValue(new Error('its size is faked'));
      const { address } = (await open('n2')).node.status;
      await node.membership.add({ id: 'n2', address, learner: true });
      await vi.waitUntil(() => read.mock.lastCall, 20_000);
      expect(read).toHaveBeenCalledWith(expect.anything(), 0, piece * 1024);
    },
  );

  it('restores its latest snapshot and the later entries after a restart', async () => {
    const log = memoryLog();
    const snapshots = new TestSnapshots();
    const first = await open('n1', { log, snapshots });
    await first.node.bootstrap();
    await write(first.node, 34);
    const before = [...first.words.list];
    await first.node.close();
    expect(snapshots.latest!.index).toBeGreaterThan(20);
    const again = await open('n1', { log, snapshots });
    expect(again.words.list.length).toBeGreaterThan(15);
    expect(await again.node.read(() => again.words.list)).toEqual(before);
  });

  it('applies the entries that it knows to be committed at its start, without a leader', async () => {
    const log = memoryLog();
    const first = await open('n1', { log }, { limits: { snapshotEntries: 1000 } });
    await first.node.bootstrap();
    const second = await open('n2');
    await cluster.join(second, first);
    await write(first.node, 5);
    await Promise.all([first.node.close(), second.node.close()]);
    const again = await open('n1', { log });
    await until(again, () => again.words.list.length >= 4);
    expect(again.node.status).toMatchObject({ leader: null });
  });

  it('sends a snapshot to a new member that needs compacted entries', async () => {
    const first = await bootstrapped();
    await write(first.node, 50);
    const second = await open('n2');
    await cluster.join(second, first);
    await until(second, isVoter);
    const { index } = await second.node.propose(word('after'));
    await until(second, hasApplied(index));
    expect(second.words.list).toEqual(first.words.list);
    await untilEvent(first, 'snapshot-sent');
    expect(await untilEvent(second, 'snapshot-restored')).toMatchObject({ index: 50 });
  });

  it('takes a snapshot on request, unless the latest one is still current', async () => {
    const { node, snapshots } = await bootstrapped();
    const { index } = await node.propose(word('a'));
    const taken = await node.snapshot();
    expect(taken).toMatchObject({ index, configuration: { index: 1 } });
    expect(node.status.snapshotIndex).toBe(index);
    expect(await node.snapshot()).toBe(taken);
    expect(snapshots.latest!).toBe(taken);
  });

  it('reports a snapshot that could not be stored, and continues', async () => {
    const first = await bootstrapped();
    first.snapshots.saveError = new Error('no space left');
    await first.node.propose(word('a'));
    await expect(first.node.snapshot()).rejects.toThrow('no space left');
    expect(await untilEvent(first, 'snapshot-failed')).toMatchObject({
      attempt: 'take',
      error: 'no space left',
    });
    expect(await first.node.propose(word('b'))).toMatchObject({ result: 2 });
    first.snapshots.saveError = null;
    expect(await first.node.snapshot()).toMatchObject({ index: first.node.status.appliedIndex });
  });

  it('refuses to take a snapshot while it belongs to no cluster', async () => {
    const { node } = await open('n1');
    await expect(node.snapshot()).rejects.toMatchObject({ code: 'not-bootstrapped' });
  });

  it('aborts a requested snapshot when it closes', async () => {
    const first = await bootstrapped();
    await write(first.node, 5);
    const taken = first.node.snapshot().catch((error: unknown) => error);
    await first.node.close();
    expect(await taken).toMatchObject({ code: 'stopped' });
    await expect(first.node.snapshot()).rejects.toMatchObject({ code: 'stopped' });
  });

  it('rejects a write with an unknown outcome if a snapshot has replaced its entry (openraft#1761)', async () => {
    const first = await bootstrapped();
    const second = await cluster.join(await open('n2'), first);
    const third = await cluster.join(await open('n3'), first);
    cluster.isolate(first);
    // The isolated leader appends the write, but cannot commit it.
    const lost = first.node.propose(word('lost'), { timeoutMs: 8000 });
    const settled = expect(lost).rejects.toMatchObject({
      code: 'leadership-lost',
      outcome: 'unknown',
    });
    await second.node.campaign();
    const leader = await cluster.leaderOf(second, third);
    await write(leader.node, 40);
    cluster.network.heal();
    await settled;
    await until(first, hasApplied(leader.node.status.appliedIndex));
    expect(first.words.list).toEqual(leader.words.list);
  });

  it('stops if its state machine cannot restore the snapshot of a leader', async () => {
    const first = await bootstrapped();
    await write(first.node, 50);
    const stateMachine = new KeptWords();
    stateMachine.restore = () => {
      throw new Error('unknown format');
    };
    const snapshots = new TestSnapshots();
    const broken = await cluster.open('n2', { stateMachine, snapshots, limits });
    const closed = expect(broken.node.closed).rejects.toThrow('unknown format');
    // The join fails too if the node stops before it has confirmed it.
    await Promise.allSettled([first.node.membership.add({ id: 'n2', address: 'n2:1' })]);
    await closed;
  });
});

describe('a volume whose log and snapshots do not match', () => {
  it('a log that ends before the latest snapshot continues after the snapshot', async () => {
    const snapshots = new TestSnapshots();
    const newIncarnation = () => 'volume-1';
    const first = await open('n1', { log: memoryLog({ newIncarnation }), snapshots });
    await first.node.bootstrap();
    await write(first.node, 30);
    await first.node.close();
    const log = memoryLog({ newIncarnation });
    const again = await open('n1', { log, snapshots });
    expect(again.words.list.length).toBeGreaterThan(15);
    const { index } = snapshots.latest!;
    await again.node.close();
    expect(await log.open('n1')).toMatchObject({ base: { index } });
  });

  it('a volume is refused if entries between the snapshot and the log are missing', async () => {
    const log = memoryLog();
    const first = await open('n1', { log });
    await first.node.bootstrap();
    await write(first.node, 30);
    await first.node.close();
    const empty = { log, snapshots: new TestSnapshots() };
    await expect(open('n1', empty)).rejects.toMatchObject({
      code: 'corrupt',
      message: expect.stringContaining('there is no snapshot') as string,
    });
    await expect(log.open('n1')).resolves.toMatchObject({});
  });
});

describe('an exported snapshot', () => {
  async function exportedFrom(node: RaftNode<number>): Promise<Buffer> {
    const chunks: Uint8Array[] = [];
    for await (const chunk of node.exportSnapshot()) chunks.push(chunk);
    return Buffer.concat(chunks);
  }

  async function* inPieces(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < bytes.length; at += size) {
      yield await Promise.resolve(bytes.subarray(at, at + size));
    }
  }

  function restored(
    bytes: Uint8Array,
    { log = memoryLog(), snapshots = new TestSnapshots() } = {},
    as: { readonly id: string } & OwnAddress = { id: 'm1', address: 'm1:1' },
  ) {
    return RaftNode.restore({ ...as, log, snapshots, source: inPieces(bytes, 7) });
  }

  async function blankAfterwards(log: LogStore): Promise<void> {
    expect(await log.open('m1')).toMatchObject({ entries: [], base: { index: 0 } });
    await log.close();
  }

  it('an exported snapshot can be restored into a new cluster, which accepts writes and new members', async () => {
    const first = await bootstrapped();
    const second = await cluster.join(await open('n2'), first);
    await write(second.node, 25);
    const bytes = await exportedFrom(first.node);
    const state = first.snapshots.latest!.index;

    const volume = { log: memoryLog(), snapshots: new TestSnapshots() };
    await restored(bytes, volume);
    const alone = await open('m1', volume);
    await until(alone, leads);
    expect(alone.node.status.configuration.members).toMatchObject([{ id: 'm1', role: 'voter' }]);
    expect(alone.node.status.clusterId).not.toBe(first.node.status.clusterId);
    expect(alone.node.status.commitIndex).toBeGreaterThan(state);
    expect(alone.words.list).toEqual(first.words.list.slice(0, alone.words.list.length));
    const { result } = await alone.node.propose(word('new'));
    expect(result).toBe(alone.words.list.length);
    const joined = await cluster.join(await open('m2'), alone);
    await until(joined, hasApplied(alone.node.status.appliedIndex));
    expect((joined as typeof alone).words.list).toEqual(alone.words.list);
  });

  it('`exportSnapshot` takes a snapshot if there is none yet', async () => {
    const first = await bootstrapped();
    await first.node.propose(word('only'));
    const volume = { log: memoryLog(), snapshots: new TestSnapshots() };
    await restored(await exportedFrom(first.node), volume);
    const { words } = await open('m1', volume);
    expect(words.list).toEqual(['only']);
  });

  it('a restored node has the address from the snapshot, unless another one is given', async () => {
    const first = await bootstrapped();
    await first.node.propose(word('a'));
    const bytes = await exportedFrom(first.node);
    const addressFor = async (id: string, addresses: OwnAddress) =>
      (await restored(bytes, {}, { id, ...addresses })).address;
    const shell = { fallbackAddress: '127.0.0.1:9000' };
    expect(await addressFor('n1', shell)).toBe('n1:1');
    expect(await addressFor('n1', { ...shell, address: 'n1.example:1' })).toBe('n1.example:1');
    expect(await addressFor('m1', shell)).toBe('127.0.0.1:9000');
    await expect(addressFor('m1', {})).rejects.toThrow('the snapshot records none for m1');
    await expect(addressFor('m1', { address: 'm1' })).rejects.toThrow('host:port, not "m1"');
  });

  it('a snapshot can only be restored into an empty volume', async () => {
    const log = memoryLog();
    const first = await open('m1', { log });
    await first.node.bootstrap();
    await first.node.propose(word('kept'));
    const bytes = await exportedFrom(first.node);
    await first.node.close();
    await expect(restored(bytes, { log, snapshots: first.snapshots })).rejects.toMatchObject({
      code: 'already-bootstrapped',
    });
  });

  it.each<[string, (bytes: Buffer) => Uint8Array]>([
    ['ends too early', (bytes) => bytes.subarray(0, bytes.length - 1)],
    ['ends too early', (bytes) => bytes.subarray(0, 10)],
    ['begins with other bytes', (bytes) => Buffer.concat([Buffer.of(0), bytes])],
    ['has an invalid description', (bytes) => bytes.fill(0xff, 23, 40)],
  ])('an exported snapshot that %s is refused, and the volume stays empty', async (why, spoil) => {
    const first = await bootstrapped();
    await first.node.propose(word('a'));
    const bytes = spoil(await exportedFrom(first.node));
    const log = memoryLog();
    await expect(restored(bytes, { log })).rejects.toMatchObject({
      code: 'invalid-argument',
      message: expect.stringContaining(why) as string,
    });
    await blankAfterwards(log);
  });
});

describe('a node without a snapshot store', () => {
  it('a node without a snapshot store refuses to take or export a snapshot', async () => {
    const { node } = await cluster.open('n1');
    await node.bootstrap();
    await expect(node.snapshot()).rejects.toMatchObject({ code: 'invalid-argument' });
    await expect(node.exportSnapshot().next()).rejects.toMatchObject({ code: 'invalid-argument' });
  });

  it('a state machine with `snapshot` needs a snapshot store', async () => {
    const stateMachine = new KeptWords();
    await expect(cluster.open('n1', { stateMachine })).rejects.toThrow('snapshots must be');
  });
});

describe('a state machine without snapshots', () => {
  it('leaves a snapshot store empty, and keeps its whole log', async () => {
    const { node } = await cluster.open('n1', { snapshots: new TestSnapshots(), limits });
    await node.bootstrap();
    for (let i = 0; i < 3 * limits.snapshotEntries; i++) await node.propose(word('a'));
    await expect(node.snapshot()).rejects.toThrow('a state machine with snapshot and restore');
    expect(node.status).toMatchObject({ firstIndex: 1, snapshotIndex: 0 });
  });

  it('does not open a volume that has a snapshot, because it would lose that state', async () => {
    const { node, log, snapshots } = await bootstrapped();
    await node.propose(word('a'));
    await node.snapshot();
    await node.close();
    await expect(cluster.open('n1', { log, snapshots })).rejects.toThrow(
      'stateMachine must be an object with snapshot and restore, because the volume has a snapshot',
    );
  });
});
