import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { noConfiguration } from '../../core/configuration.js';
import { fileSnapshots } from '../disk-stores.js';
import { MemoryFiles } from '../files/memory-files.js';
import { SnapshotReader } from './snapshot-reader.js';
import { SnapshotWriter } from './snapshot-writer.js';

const meta = { index: 1, term: 1, configuration: noConfiguration };

/**
 * Writes the chunks, each of which takes `chunkMs` to make. Resolves with the size of each write.
 */
async function writesOf(count: number, chunkBytes: number, chunkMs = 0): Promise<number[]> {
  const files = new MemoryFiles();
  await files.makeDirectory('/s');
  const file = await files.create('/s/file');
  vi.spyOn(files, 'create').mockResolvedValue(file);
  const write = vi.spyOn(file, 'write');
  let now = 0;
  const place = { dir: '/s', files, retain: 1, now: () => now };
  const writer = await SnapshotWriter.create(place, '/s/file', meta);
  for (let chunk = 0; chunk < count; chunk++) {
    now += chunkMs;
    await writer.chunk(new Uint8Array(chunkBytes));
  }
  await writer.end();
  const onChunk = vi.fn();
  await new SnapshotReader(file, '/s/file', '').check(onChunk);
  expect(onChunk).toHaveBeenCalledTimes(count);
  return write.mock.calls.map(([bytes]) => bytes.length);
}

it.each([
  [1000, 192, 4],
  [10_000, 0, 2],
])('%i chunks of %i bytes share %i writes', async (count, chunkBytes, writes) => {
  expect(await writesOf(count, chunkBytes)).toHaveLength(writes);
});

it('a large chunk is written in slices', async () => {
  expect(Math.max(...(await writesOf(1, 3 * 2 ** 20)))).toBeLessThan(1.1 * 2 ** 20);
});

it('small chunks that are slow to make are written each 5 ms, so that heartbeats continue', async () => {
  expect(await writesOf(100, 1, 1)).toHaveLength(100 / 5 + 1);
});

it('a store on disk lets the event loop run after a slow chunk', async () => {
  const store = fileSnapshots({ dir: temporaryFolder(onTestFinished) });
  await store.open({ nodeId: 'n1', incarnation: 'a', clusterId: null });
  onTestFinished(() => store.close());
  let isSameTurn = true;
  function* chunks() {
    // The callback runs after all pending promises, and so only if the store waits for the disk.
    process.nextTick(() => (isSameTurn = false));
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    yield Buffer.of(1);
    expect(isSameTurn).toBe(false);
  }
  await store.save(meta, chunks());
});
