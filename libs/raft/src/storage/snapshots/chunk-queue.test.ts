import { expect, it } from 'vitest';
import { ChunkQueue } from './chunk-queue.js';

const sizes = [0, 1, 0, 65_531, 65_532, 65_533, 7, 200_000, 0, 40_000, 40_000, 3];

it.each([1, 2, 5, sizes.length])(
  'returns chunks of any size unchanged and in order, if it is emptied after each %i',
  (interval) => {
    const queue = new ChunkQueue();
    const reused = Buffer.alloc(Math.max(...sizes));
    const taken: Uint8Array[] = [];
    for (const [at, size] of sizes.entries()) {
      queue.push(reused.fill(at).subarray(0, size));
      if ((at + 1) % interval === 0) taken.push(...queue);
    }
    taken.push(...queue);
    expect(taken.map(({ length }) => length)).toEqual(sizes);
    expect(taken.every((chunk, at) => Buffer.alloc(chunk.length, at).equals(chunk))).toBe(true);
    expect(queue).toMatchObject({ length: 0, bytes: 0 });
  },
);

it('small chunks share their memory, and even empty ones count', () => {
  const queue = new ChunkQueue();
  for (let record = 0; record < 20_000; record++) queue.push(new Uint8Array(record % 2));
  expect(queue.bytes).toBe(20_000 * 4 + 10_000);
  expect(new Set([...queue].map(({ buffer }) => buffer)).size).toBe(2);
});
