import { expect, it } from 'vitest';
import { text } from '../test/machine.js';
import { TimedStore } from '../test/timed-store.js';
import { leaseContents } from './lease-contents.js';

it('names three keys of a lease, and its locks with their holder', () => {
  const store = new TimedStore();
  const [first, lease] = [store.lease(), store.lease()];
  for (const key of 'abcd') store.set(key, { lease });
  store.acquire(first);
  for (const [request, name] of ['job', 'free'].entries()) {
    const value = text('😀'.repeat(100));
    store.apply({ type: 'acquire', name, lease, request, value, waits: true });
  }
  const holder = '😀'.repeat(80);
  expect(leaseContents(store.machine.store, lease)).toEqual({
    keyCount: 4,
    keys: ['a', 'b', 'c'],
    lockCount: 2,
    locks: [
      { name: 'job', isHeld: false, holder },
      { name: 'free', isHeld: true, holder },
    ],
  });
});
