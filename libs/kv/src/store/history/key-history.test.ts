import { expect, it, vi } from 'vitest';
import { text } from '../test/machine.js';
import { TimedStore } from '../test/timed-store.js';
import type { ChangePlace } from './change-block.js';
import { type ChangeRange, findChanges } from './find-changes.js';

const completeFrom = ({ machine }: TimedStore) => machine.history.completeFrom(0);

function pageOf(store: TimedStore, range: Partial<ChangeRange> = {}) {
  const all = { selected: { prefix: '' }, from: completeFrom(store), after: null, limit: 1000 };
  return findChanges(store.machine.history, { ...all, ...range });
}

const linesOf = (store: TimedStore, range?: Partial<ChangeRange>) =>
  pageOf(store, range).items.map(
    ({ type, key, former }) => `${type} ${key} ${String(former?.value)}`,
  );

const allocatedBytes = ({ machine }: TimedStore) =>
  machine.history.blocks.reduce((sum, { buffer }) => sum + buffer.length, 0);

const set = (key: string, value: string) => ({ type: 'set', key, value: text(value) }) as const;

it('a key selects only itself, and a prefix also selects keys beyond ASCII', () => {
  const store = new TimedStore();
  for (const key of ['a', 'a\0', 'a\u{10ffff}', 'b', '`']) store.set(key);
  const keysOf = (selected: ChangeRange['selected']) =>
    pageOf(store, { selected }).items.map(({ key }) => key);
  expect(keysOf({ key: 'a' })).toEqual(['a']);
  expect(keysOf({ prefix: 'a' })).toEqual(['a\u{10ffff}', 'a\0', 'a']);
});

it.each([
  [
    'is revoked',
    'remove',
    (store: TimedStore, lease: number) => store.apply({ type: 'revoke-lease', lease }),
  ],
  ['expires', 'expire', (store: TimedStore) => store.pass(2000)],
])("no value is kept when a store's only lease %s", (_, type, end) => {
  const store = new TimedStore();
  const lease = store.lease(1000);
  store.set('login', { lease }, 'secret');
  end(store, lease);
  expect(linesOf(store)).toEqual([`${type} login undefined`, 'create login undefined']);
  expect(store.machine.history.blocks.some(({ buffer }) => buffer.includes('secret'))).toBe(false);
});

it('a transaction records one outcome for each key, and no value from within it', () => {
  const store = new TimedStore();
  store.set('a', {}, 'before');
  const remove = (key: string) => ({ type: 'remove', key }) as const;
  store.txn([remove('a'), set('a', '1'), set('a', '2'), set('b', '1'), remove('b')]);
  expect(linesOf(store)).toEqual(['overwrite a before', 'create a undefined']);
});

it('the clock is read once for each entry that changes a key', () => {
  const store = new TimedStore();
  const clock = vi.fn().mockReturnValueOnce(null).mockReturnValueOnce(1_800_000_000_000);
  store.machine.history.clock = clock;
  store.set('a');
  store.lease();
  store.txn([set('a', '1'), set('b', '1')]);
  expect(pageOf(store).items.map(({ time }) => time)).toEqual([1.8e12, 1.8e12, null]);
  expect(clock).toHaveBeenCalledTimes(2);
});

it('the history grows as it fills, and never beyond its size', () => {
  const store = new TimedStore();
  store.machine.history.maxBytes = 64_000;
  const sizes = [allocatedBytes(store)];
  for (let i = 0; i < 300; i++) {
    store.set('a', {}, 'x'.repeat(i % 50 === 49 ? 9000 : 400));
    sizes.push(allocatedBytes(store));
  }
  expect([sizes[0], sizes[1]]).toEqual([0, 1000]);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(64_000);
  expect(sizes.at(-1)).toBeGreaterThan(54_000);
});

it('an entry that exceeds the size empties the history, and is not copied whole', () => {
  const store = new TimedStore();
  store.machine.history.maxBytes = 64_000;
  for (let i = 0; i < 100; i++) store.set(`a/${i}`, {}, 'x'.repeat(10_000));
  using alloc = vi.spyOn(Buffer, 'alloc');
  store.apply({ type: 'remove-prefix', prefix: 'a/', limit: 1000 });
  expect(alloc.mock.calls.reduce((sum, [size]) => sum + size, 0)).toBeLessThanOrEqual(64_000);
  expect([allocatedBytes(store), completeFrom(store)]).toEqual([0, store.index + 1]);
  store.set('b');
  expect(linesOf(store)).toEqual(['create b undefined']);
});

it('a page ends after a MiB of values, within an entry, and the next continues there', () => {
  const store = new TimedStore();
  for (const key of ['a', 'b', 'c']) store.set(key, {}, key.repeat(500_000));
  store.apply({ type: 'remove-prefix', prefix: '', limit: 1000 });
  const { items, next } = pageOf(store);
  expect([items.map(({ key }) => key), next]).toEqual([['c', 'b'], { index: 4, position: 1 }]);
  expect(pageOf(store, { after: next }).items[0]).toMatchObject({ key: 'a', type: 'remove' });
});

it('a search for a rare key takes several bounded pages', () => {
  const store = new TimedStore();
  store.set('rare');
  for (let i = 0; i < 2500; i++) store.set('k'.repeat(1000));
  const found = [];
  let after: ChangePlace | null = null;
  do {
    const page = pageOf(store, { selected: { key: 'rare' }, after });
    found.push(page.items.length);
    after = page.next;
  } while (after !== null);
  expect(found).toEqual([0, 0, 1]);
});
