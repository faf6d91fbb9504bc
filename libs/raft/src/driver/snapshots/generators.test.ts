import { expect, it, onTestFinished, vi } from 'vitest';
import { memoryLog } from '../../storage/memory-log.js';
import { failoverElections, TestCluster, word } from '../../node/test/cluster.js';
import { KeptWords, TestSnapshots } from '../../node/test/snapshots.js';

class GeneratedWords extends KeptWords {
  cleanUps = 0;

  override *snapshot(): Iterable<Uint8Array> {
    try {
      yield* super.snapshot();
    } finally {
      this.cleanUps++;
    }
  }
}

async function founded(stateMachine: KeptWords) {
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
  const { cluster, volume, node } = await founded(new GeneratedWords());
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
  const { volume, node } = await founded(words);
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
  const { volume, node } = await founded(Object.assign(new KeptWords(), { snapshot }));
  await expect(node.snapshot()).rejects.toThrow('It cannot be async');
  expect(volume.snapshots.latest).toBeNull();
});
