import { expect, test } from 'vitest';
import { Ring } from './ring.js';

function ringOf(count: number): Ring<number> {
  const ring = new Ring<number>(10);
  for (let item = 1; item <= count; item++) ring.push(item);
  return ring;
}

test('a reader gets the items after its position in several parts', () => {
  const ring = ringOf(8);
  expect(ring.after(3, 3)).toEqual({ items: [4, 5, 6], dropped: 0, seq: 6 });
  expect(ring.after(6, 3).items).toEqual([7, 8]);
  expect(ring.after(8, 3)).toEqual({ items: [], dropped: 0, seq: 8 });
});

test('a slow reader gets the latest items, and the number of items that it has missed', () => {
  const { items, dropped } = ringOf(25).after(3, 100);
  expect(dropped).toBe(12);
  expect(items).toEqual([16, 17, 18, 19, 20, 21, 22, 23, 24, 25]);
});
