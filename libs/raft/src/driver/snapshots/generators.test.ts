import { expect, it, onTestFinished, vi } from 'vitest';
import { memoryLog } from '../../storage/memory-log.js';
import { eventually } from '../../testing/eventually.js';
import { failoverElections, TestCluster, word } from '../../node/test/cluster.js';
import { KeptWords, TestSnapshots } from '../../node/test/snapshots.js';

class GeneratedWords extends KeptWords {
  readonly hasStableSnapshots = true;
  cleanUps = 0;

  override *snapshot(): Iterable<Uint8Array> {
    try {
      yield* super.snapshot();
    } finally {
      this.cleanUps++;
    }
  }
}

async function bootstrapped(stateMachine: KeptWords) {
  const cluster = new TestCluster(failoverElections);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  const volume = { log: memoryLog(), snapshots: new TestSnapshots() };
  const { node } = await cluster.open('n1', { ...volume, stateMachine });
  await node.bootstrap();
  await node.propose(word('a'));
  await node.propose(word('b'));
  return { cluster, volume, node };
}

it('a restart applies each command once when the snapshot comes from a generator', async () => {
  const { cluster, volume, node } = await bootstrapped(new GeneratedWords());
  const save = volume.snapshots.save.bind(volume.snapshots);
  vi.spyOn(volume.snapshots, 'save').mockImplementationOnce(async (meta, chunks) => {
    await node.propose(word('c'));
    return save(meta, chunks);
  });
  await node.snapshot();
  await node.close();

  const stateMachine = new GeneratedWords();
  const again = await cluster.open('n1', { ...volume, stateMachine });
  expect(await again.node.read(() => stateMachine.list)).toEqual(['a', 'b', 'c']);
});

it('a generator is closed when the store fails before it reads a chunk', async () => {
  const words = new GeneratedWords();
  const { volume, node } = await bootstrapped(words);
  volume.snapshots.saveError = new Error('the disk is full');
  await expect(node.snapshot()).rejects.toThrow('the disk is full');
  expect(words.cleanUps).toBe(1);
});

async function* laterChunks() {
  yield await Promise.resolve(word('a'));
}

it.each([
  ['an async generator', laterChunks],
  ['an async function', () => Promise.resolve([word('a')])],
])('a snapshot from %s fails with the reason, and nothing is saved', async (_kind, snapshot) => {
  const { volume, node } = await bootstrapped(Object.assign(new KeptWords(), { snapshot }));
  await expect(node.snapshot()).rejects.toThrow('It cannot be async');
  expect(volume.snapshots.latest).toBeNull();
});

it.each([
  ['one Buffer', () => Buffer.from('a'), 'it returned one Uint8Array'],
  ['an empty Buffer', () => Buffer.alloc(0), 'it returned one Uint8Array'],
  ['a string', () => 'a', 'it returned one String'],
  ['nothing', () => undefined, 'it returned one Undefined'],
  ['a string as a later chunk', () => [word('a'), 'b'], 'a chunk has the type String'],
  ['an ArrayBuffer as a chunk', () => [new ArrayBuffer(1)], 'a chunk has the type ArrayBuffer'],
])('a snapshot that is %s fails, and the log keeps the state', async (_kind, snapshot, reason) => {
  const { cluster, volume, node } = await bootstrapped(
    Object.assign(new KeptWords(), { snapshot }),
  );
  node.reconfigure({ limits: { trailingEntries: 0 } });
  await expect(node.snapshot()).rejects.toThrow(new RegExp(`each a Uint8Array.*${reason}`));
  await node.close();

  const stateMachine = new KeptWords();
  const again = await cluster.open('n1', { ...volume, stateMachine });
  expect(await again.node.read(() => stateMachine.list)).toEqual(['a', 'b']);
});

it('an automatic snapshot of the wrong type causes a warning, because no caller gets its error', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const { node } = await bootstrapped(Object.assign(new KeptWords(), { snapshot: () => 7 }));
  node.reconfigure({ limits: { snapshotEntries: 1 } });
  await node.propose(word('c'));
  await eventually(() => expect(warn).toHaveBeenCalled());
  expect(warn.mock.calls[0]?.[0]).toMatch(/log keeps growing.*each a Uint8Array/);
});

it.each([
  ['nothing', () => undefined],
  ['a promise', () => Promise.resolve(new KeptWords().restore())],
  ['an object without finish', () => ({ write: vi.fn() })],
])('a restore that returns %s is named in the error', async (_kind, restore) => {
  const { cluster, volume, node } = await bootstrapped(new KeptWords());
  await node.snapshot();
  await node.close();
  const stateMachine = Object.assign(new KeptWords(), { restore });
  await expect(cluster.open('n1', { ...volume, stateMachine })).rejects.toThrow(
    'stateMachine.restore must return a restoration',
  );
});
