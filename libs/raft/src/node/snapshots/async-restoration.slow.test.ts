import { setImmediate } from 'node:timers/promises';
import { until as untilTrue } from '@quorate/test-kit';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { AsyncRestoration } from '../../replica/async-methods.js';
import { memoryLog } from '../../storage/memory-log.js';
import { memorySnapshots } from '../../storage/snapshots/memory-snapshots.js';
import { hasApplied, TestCluster, type TestNode, until, word } from '../test/cluster.js';
import { KeptWords } from '../test/snapshots.js';
import { readBackup } from './read-backup.js';

const methods = ['write', 'finish'] as const;
type Method = (typeof methods)[number];

/** One method of its restorations first waits for `io`. It returns a thenable that is no Promise. */
class AsyncWords extends KeptWords {
  restorations = 0;

  constructor(
    private readonly method: Method,
    private readonly io: () => Promise<unknown> = () => setImmediate(),
  ) {
    super();
  }

  override restore(): AsyncRestoration {
    this.restorations++;
    const state = super.restore();
    const later = (chunk: Uint8Array): PromiseLike<void> => {
      const done = this.io().then(() => state[this.method](chunk));
      return { then: done.then.bind(done) };
    };
    return { ...state, [this.method]: later };
  }
}

const failingIo = () => Promise.reject(new Error('no space'));
const newStores = () => ({ log: memoryLog(), snapshots: memorySnapshots() });

let cluster: TestCluster;
let stores: ReturnType<typeof newStores>;
let leader: TestNode;

beforeEach(async () => {
  cluster = new TestCluster();
  stores = newStores();
  const limits = { trailingEntries: 0 };
  leader = await cluster.open('n1', { ...stores, stateMachine: new KeptWords(), limits });
  await leader.node.bootstrap();
  await leader.node.propose(word('a'));
  await leader.node.snapshot();
  await leader.node.propose(word('b'));
});
afterEach(() => cluster[Symbol.asyncDispose]());

/** A learner whose restoration of the leader's snapshot waits in this method, until `settle` is called. */
async function waitingFollower(method: Method) {
  let settle!: (result?: Promise<never>) => void;
  const settled = new Promise((resolve) => (settle = resolve));
  const io = vi.fn(() => settled);
  const words = new AsyncWords(method, io);
  const follower = await cluster.open('n2', { ...newStores(), stateMachine: words });
  const { index } = await leader.node.membership.add({ id: 'n2', address: 'n2:1', learner: true });
  await untilTrue('the restoration waits', () => io.mock.calls.length > 0);
  await until(follower, ({ commitIndex }) => commitIndex >= index);
  return { ...follower, words, settle };
}

/** Makes the leader send a snapshot that also has the word `c`. The restarted leader retains no entries for its follower. */
async function sendNewerSnapshot(follower: TestNode): Promise<void> {
  cluster.isolate(follower);
  await leader.node.propose(word('c'));
  const { index } = await leader.node.snapshot();
  await leader.node.close();
  await stores.log.open('n1');
  await stores.log.compact(index);
  await stores.log.close();
  leader = await cluster.open('n1', { ...stores, stateMachine: new KeptWords() });
  cluster.network.heal();
  await until(follower, ({ snapshotIndex }) => snapshotIndex === index);
}

describe.each(methods)('with an async %s', (method) => {
  it('a restart keeps all acknowledged writes', async () => {
    await leader.node.close();
    const words = new AsyncWords(method);
    await cluster.open('n1', { ...stores, stateMachine: words }).then(({ node }) => node.barrier());
    expect(words.list).toEqual(['a', 'b']);
  });

  it('a rejection at the start fails `open`, and releases the stores', async () => {
    await leader.node.close();
    const stateMachine = new AsyncWords(method, failingIo);
    await expect(cluster.open('n1', { ...stores, stateMachine })).rejects.toThrow('no space');
    await cluster.open('n1', { ...stores, stateMachine: new KeptWords() });
  });

  it('readBackup resolves when the state is complete, and rejects with its error', async () => {
    const read = (words: AsyncWords) => readBackup(leader.node.exportSnapshot(), words.restore());
    const words = new AsyncWords(method);
    await read(words);
    expect(words.list).toEqual(['a']);
    await expect(read(new AsyncWords(method, failingIo))).rejects.toThrow('no space');
  });

  it('a follower applies no entry and takes no snapshot until it settles', async () => {
    const { node, words, settle } = await waitingFollower(method);
    await expect(node.snapshot({ timeoutMs: 50 })).rejects.toThrow();
    expect([node.status.appliedIndex, words.list]).toEqual([0, []]);
    settle();
    expect(await node.read(() => words.list)).toEqual(['a', 'b']);
  });

  it('a newer snapshot is restored only after it settles', async () => {
    const follower = await waitingFollower(method);
    const { node, words, settle } = follower;
    await sendNewerSnapshot(follower);
    const { index } = await leader.node.propose(word('d'));
    await until(follower, ({ commitIndex }) => commitIndex >= index);
    expect([words.restorations, node.status.appliedIndex]).toEqual([1, 0]);
    settle();
    await until(follower, hasApplied(index));
    expect([words.restorations, words.list]).toEqual([2, ['a', 'b', 'c', 'd']]);
  });

  it.each([false, true])('a rejection stops a follower (overtaken: %s)', async (isOvertaken) => {
    const follower = await waitingFollower(method);
    if (isOvertaken) await sendNewerSnapshot(follower);
    follower.settle(failingIo());
    await expect(follower.node.closed).rejects.toThrow('the snapshot of a leader threw: no space');
    expect([follower.words.restorations, follower.node.status.appliedIndex]).toEqual([1, 0]);
  });

  it('`close` releases the stores although it has not settled', async () => {
    const { node, log, settle } = await waitingFollower(method);
    await node.close();
    settle(failingIo());
    await expect(log.open('n2')).resolves.toBeDefined();
    expect(node.status.appliedIndex).toBe(0);
  });
});

it.each(['local', 'bounded', 'lease', 'linearizable'] as const)(
  'a %s read waits for an async finish, within its timeout',
  async (consistency) => {
    const io = vi.fn(() => Promise.resolve());
    const words = new AsyncWords('finish', io);
    const follower = await cluster.open('n2', { ...newStores(), stateMachine: words });
    await leader.node.membership.add({ id: 'n2', address: 'n2:1', learner: true });
    const read = (timeoutMs: number) =>
      follower.node.read(() => [...words.list], { consistency, maxStaleMs: 600_000, timeoutMs });
    await follower.node.barrier();
    await read(50_000);
    const finishing = new Promise<() => void>((begun) =>
      io.mockImplementation(() => new Promise(begun)),
    );
    await sendNewerSnapshot(follower);
    const settle = await finishing;

    const waiting = read(50_000);
    await expect(read(50)).rejects.toThrow('n2 is restoring a snapshot');
    settle();
    expect(await waiting).toEqual(['a', 'b', 'c']);
  },
);

it('a local read sees the old state during an async write', async () => {
  const { node, words } = await waitingFollower('write');
  expect(await node.read(() => words.list, { consistency: 'local' })).toEqual([]);
});

it('a synchronous finish changes the state and the applied index in one turn', async () => {
  const stateMachine = new KeptWords();
  const appliedIndex = new Promise<number>((resolve) => {
    const finish = () => queueMicrotask(() => resolve(node.status.appliedIndex));
    stateMachine.restore = () => ({ write: () => null, finish });
  });
  const { node } = await cluster.open('n2', { ...newStores(), stateMachine });
  await leader.node.membership.add({ id: 'n2', address: 'n2:1', learner: true });
  expect(await appliedIndex).toBeGreaterThanOrEqual(leader.node.status.snapshotIndex);
});
