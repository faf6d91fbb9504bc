import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeStore } from '../../../../test/fake-store.js';
import { Writes } from './writes.svelte.js';

const address = { id: 'n1', url: 'http://localhost:8000' };

let store: FakeStore;
let writes: Writes;

beforeEach(() => {
  store = new FakeStore();
  writes = new Writes();
  vi.stubGlobal('fetch', store.fetch);
});
afterEach(() => vi.unstubAllGlobals());

const latest = () => writes.all[0]!;

test('a write is pending until the node has answered', async () => {
  const done = writes.perform(address, { verb: 'set', key: 'k', value: 'v' }, null);
  expect(latest().index).toBeNull();
  expect(latest().canUndo).toBe(false);
  await done;
  expect(latest().index).toBe(1);
});

test('undoing a removal restores the value, unless the key was written again', async () => {
  const index = store.set('k', 'v');
  await writes.perform(address, { verb: 'remove', key: 'k' }, { value: 'v', index });
  expect(store.get('k')).toBeNull();
  await writes.undo(latest(), address);
  expect(store.get('k')).toBe('v');
  expect(latest()).toMatchObject({ isUndo: true, problem: null });
});

test('an undo does not overwrite a newer value', async () => {
  store.set('k', 'v');
  await writes.perform(address, { verb: 'remove', key: 'k' }, { value: 'v', index: 1 });
  store.set('k', 'theirs');
  await writes.undo(latest(), address);
  expect(store.get('k')).toBe('theirs');
  expect(latest()).toMatchObject({
    isUndo: true,
    problem: { code: 'condition-failed' },
    canUndo: false,
  });
});

test('undoing a write restores the previous value, and the undo can be undone', async () => {
  store.set('k', 'old');
  await writes.perform(
    address,
    { verb: 'set', key: 'k', value: 'new' },
    { value: 'old', index: 1 },
  );
  await writes.undo(latest(), address);
  expect(store.get('k')).toBe('old');
  await writes.undo(latest(), address);
  expect(store.get('k')).toBe('new');
});

test('a new key is undone by removing it, once', async () => {
  await writes.perform(address, { verb: 'set', key: 'k', value: 'v' }, null);
  const [write] = writes.all;
  await writes.undo(write!, address);
  expect(store.get('k')).toBeNull();
  expect(write!.canUndo).toBe(false);
});

test('a failed write shows the error and cannot be undone', async () => {
  store.failure = { status: 503, code: 'no-leader' };
  await writes.perform(address, { verb: 'set', key: 'k', value: 'v' }, null);
  expect(latest()).toMatchObject({
    problem: { code: 'no-leader', asked: 'change' },
    canUndo: false,
  });
});

test('the latest writes are kept', async () => {
  for (let i = 0; i < 12; i++) {
    await writes.perform(address, { verb: 'set', key: `k${i}`, value: '' }, null);
  }
  expect(writes.all.map(({ operation }) => operation.key)).toEqual(
    Array.from({ length: 8 }, (_, i) => `k${11 - i}`),
  );
});
