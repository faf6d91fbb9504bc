import { planMemory } from '@quorate/settings';
import { expect, test } from 'vitest';
import { HeapQuota } from './heap-quota.js';

const MIB = 2 ** 20;

/** A node with a heap of 1024 MiB and a quota of 448 MiB. `read` returns the quota after a reading. */
function node() {
  const quota = new HeapQuota(planMemory({ total: 2048 * MIB, heap: 1024 * MIB }));
  const read = (second: number, heap: number, store: number) => {
    quota.add({ at: second * 1000, heapBytes: heap * MIB, storeBytes: store * MIB });
    return quota.bytes / MIB;
  };
  return { quota, read };
}

test('a node that has its process to itself keeps its quota until the store is full, and asks for no collection', () => {
  const { quota, read } = node();
  for (let store = 0; store <= 448; store += 16) {
    expect([read(store, 40 + store, store), quota.nextReadingMs]).toEqual([448, null]);
  }
});

test('a heap that stays full stops the growth of the store, and the quota returns with the room', () => {
  const { quota, read } = node();
  expect([read(0, 800, 200), quota.nextReadingMs]).toEqual([448, 5000]);
  expect([read(5, 800, 200), quota.nextReadingMs]).toEqual([200, 30_000]);
  expect([read(35, 240, 200), quota.nextReadingMs]).toEqual([448, null]);
});

test('short peaks lower nothing, however often they come', () => {
  const { read } = node();
  for (const second of [0, 10, 20]) {
    expect([
      read(second, 800, 200),
      read(second + 2, 850, 200),
      read(second + 7, 240, 200),
    ]).toEqual([448, 448, 448]);
  }
});

test('a peak that nearly fills the heap leaves room for ordinary writes, but not for the whole quota', () => {
  const { quota, read } = node();
  expect([read(0, 950, 200), quota.nextReadingMs, read(5, 240, 200)]).toEqual([232, 5000, 448]);
});

test('a small store works in any heap', () => {
  const { read } = node();
  expect([0, 5, 10].map((second) => read(second, 870, 1)).at(-1)).toBe(8);
});

test('small differences between readings do not change the quota', () => {
  const { read } = node();
  read(0, 700, 100);
  const quotas = [700, 720, 680, 710, 690].map((heap, at) => read(10 * (at + 1), heap, 100));
  expect(new Set(quotas)).toEqual(new Set([158.5]));
});
