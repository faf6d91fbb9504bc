import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeStore } from '../../../../test/fake-store.js';
import { backend } from '../../../api/backend.js';
import { Writes } from './writes.svelte.js';

const address = { id: 'n1', url: 'http://localhost:8000' };

let store: FakeStore;
let writes: Writes;

beforeEach(() => {
  store = new FakeStore();
  writes = new Writes();
  vi.stubGlobal('fetch', store.fetch);
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const latest = () => writes.all[0]!;

test('a write is pending until the node has answered', async () => {
  const done = writes.perform(address, { verb: 'set', key: 'k', value: 'v' }, null);
  expect(latest().index).toBeNull();
  expect(writes.canUndo(latest())).toBe(false);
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
    isUndoable: false,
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
  expect(writes.canUndo(write!)).toBe(false);
});

test('a failed write shows the error and cannot be undone', async () => {
  store.failure = { status: 503, code: 'no-leader' };
  await writes.perform(address, { verb: 'set', key: 'k', value: 'v' }, null);
  expect(latest()).toMatchObject({
    problem: { code: 'no-leader', asked: 'change' },
    isUndoable: false,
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

/** Writes a value over what the page last wrote, or with null, deletes that. */
async function change(value: string | null, keepTtl = false) {
  const operation =
    value === null
      ? ({ verb: 'remove', key: 'k' } as const)
      : ({ verb: 'set', key: 'k', value, keepTtl } as const);
  await writes.perform(address, operation, writes.shown('k'));
  return latest();
}

/** A key that the page has read. */
function shownKey(query = ''): void {
  const index = store.set('k', 'first', query);
  writes.show('k', { value: 'first', index, ttlMs: query === '' ? undefined : 19_000 });
}

const setTime = (ms: number) => vi.spyOn(backend(), 'now').mockReturnValue(ms);

test.each([
  ['a deletion', null],
  ['a write that removes the TTL', 'second'],
])('undoing %s restores the deadline that the key had just before it', async (_, value) => {
  shownKey('?ttlMs=19000');
  store.touch('k', '?ttlMs=600000');
  setTime(0);
  const write = await change(value);
  setTime(100_000);
  await writes.undo(write, address);
  expect([store.get('k'), store.lifetimeOf('k')]).toEqual(['first', { ttlMs: '500000' }]);
});

test.each([{ ttlMs: '5000' }, { lease: '7' }])(
  'undoing a deletion restores %o, which a touch has given a permanent key',
  async (lifetime) => {
    shownKey();
    store.touch('k', `?${new URLSearchParams(lifetime).toString()}`);
    setTime(0);
    await writes.undo(await change(null), address);
    expect(store.lifetimeOf('k')).toEqual(lifetime);
  },
);

test.each([
  [{}, '?ttlMs=3000000'],
  [{}, '?lease=7'],
  [{ ttlMs: 5000 }, '?ttlMs=3000000'],
  [{ lease: 6 }, '?lease=7'],
])("after a write with %o, another client's touch with %s stops the undo", async (own, touch) => {
  shownKey('?ttlMs=19000');
  setTime(0);
  await writes.perform(
    address,
    { verb: 'set', key: 'k', value: 'mine', ...own },
    writes.shown('k'),
  );
  store.touch('k', touch);
  await writes.undo(latest(), address);
  expect([store.get('k'), latest().problem?.code]).toEqual(['mine', 'condition-failed']);
});

test('an undo revives no key whose deadline has passed', async () => {
  shownKey('?ttlMs=19000');
  setTime(0);
  const write = await change(null);
  setTime(19_000);
  await writes.undo(write, address);
  expect(store.get('k')).toBeNull();
});

test("all of a key's kept writes can be undone, from the newest to the oldest", async () => {
  shownKey();
  const values = ['a', 'b', null, 'c', 'd', null, 'e', 'f'];
  const done = [];
  for (const value of values) done.push(await change(value));
  for (const [at, write] of [...done.entries()].toReversed()) {
    expect(writes.canUndo(write)).toBe(true);
    await writes.undo(write, address);
    expect(store.get('k')).toBe(['first', ...values][at]);
  }
});

test('a write cannot be undone before a later one of its key', async () => {
  shownKey();
  const [older, newer] = [await change('a'), await change('b')];
  expect([writes.canUndo(older), writes.canUndo(newer)]).toEqual([false, true]);
});

test("another client's write between two undos stops the second", async () => {
  shownKey();
  const [older, newer] = [await change('a'), await change('b')];
  await writes.undo(newer, address);
  store.set('k', 'theirs');
  await writes.undo(older, address);
  expect([store.get('k'), latest().problem?.code]).toEqual(['theirs', 'condition-failed']);
});

test("another client's write between two writes stops the undo of the first", async () => {
  shownKey();
  const older = await change('a');
  writes.show('k', { value: 'theirs', index: store.set('k', 'theirs') });
  await writes.undo(await change('b'), address);
  await writes.undo(older, address);
  expect(store.get('k')).toBe('theirs');
});

test.each(['request', 'response'] as const)(
  'a deletion whose %s is lost is in doubt until a retry succeeds, and can then be undone',
  async (part) => {
    shownKey('?lease=7');
    store.loses = part;
    const write = await change(null);
    store.failure = { status: 503, code: 'no-leader' };
    await writes.retry(write, address);
    expect(write.isInDoubt).toBe(true);
    store.failure = null;
    await writes.retry(write, address);
    expect(write).toMatchObject({ isInDoubt: false, index: 2 });
    await writes.undo(write, address);
    expect([store.get('k'), store.lifetimeOf('k')]).toEqual(['first', { lease: '7' }]);
  },
);

test('a write that is repeated after a lost response does not conflict with itself', async () => {
  shownKey();
  store.loses = 'response';
  await change('mine', true);
  expect(await change('mine', true)).toMatchObject({ problem: null, index: 2 });
});

test('a deletion whose preceding read fails is not sent, and is not in doubt', async () => {
  shownKey();
  vi.stubGlobal('fetch', (url: string, init: RequestInit) =>
    init.method === 'DELETE' ? store.fetch(url, init) : Promise.reject(new TypeError('Failed')),
  );
  expect(await change(null)).toMatchObject({
    isInDoubt: false,
    problem: { outcome: 'not-applied' },
  });
  expect(store.get('k')).toBe('first');
});
