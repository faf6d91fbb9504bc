import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeStore } from '../../../../test/fake-store.js';
import { backend } from '../../../api/backend.js';
import type { Undo } from './undo.svelte.js';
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
/** What the latest undo has found instead of what it expected; undefined without a conflict. */
const found = () => (latest() as Undo).conflict?.theirs;

test('a write is pending until the node has answered', async () => {
  const done = writes.perform(address, { verb: 'set', key: 'k', value: 'v' }, null);
  expect(latest().index).toBeNull();
  expect(latest().isUndoable).toBe(false);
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
  expect(write!.isUndoable).toBe(false);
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

test('rejected writes evict no write that can be undone', async () => {
  await writes.perform(address, { verb: 'set', key: 'k', value: 'v' }, null);
  const write = latest();
  for (let i = 0; i < 12; i++) {
    await writes.perform(address, { verb: 'set', key: 'k', value: String(i) }, null);
  }
  expect([writes.all.length, writes.all.at(-1)]).toEqual([9, write]);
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
  [{ ttlMs: 3_000_000 }, '?ttlMs=5000'],
  [{ ttlMs: 5000 }, ''],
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

test.each([
  ['', '?ttlMs=600000'],
  ['?ttlMs=19000', ''],
])('after an edit that kept the expiry %j, a change to %j stops the undo', async (kept, touch) => {
  shownKey(kept);
  const write = await change('mine', true);
  store.touch('k', touch);
  await writes.undo(write, address);
  expect([store.get('k'), latest().problem?.code]).toEqual(['mine', 'condition-failed']);
});

test('an edit that kept an expiry which the user had not seen is undone without a question', async () => {
  shownKey();
  store.touch('k', '?ttlMs=600000');
  await writes.undo(await change('mine', true), address);
  expect([store.get('k'), store.lifetimeOf('k')]).toEqual(['first', { ttlMs: '600000' }]);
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
    expect(write.isUndoable).toBe(true);
    await writes.undo(write, address);
    expect(store.get('k')).toBe(['first', ...values][at]);
  }
});

test('an undo does not overwrite a later write of this page without a question', async () => {
  shownKey();
  const older = await change('a');
  await change('b');
  await writes.undo(older, address);
  expect([store.get('k'), found()?.index]).toEqual(['b', 3]);
});

/** Replaces the value that the page has shown, with a TTL of a minute, at page time 0. */
async function writeWithTtl() {
  setTime(0);
  const operation = { verb: 'set', key: 'k', value: 'mine', ttlMs: 60_000 } as const;
  await writes.perform(address, operation, writes.shown('k'));
  return latest();
}

test("an undo restores the old value after the write's own TTL has run out", async () => {
  shownKey();
  const write = await writeWithTtl();
  setTime(60_000);
  store.remove('k');
  await writes.undo(write, address);
  expect([store.get('k'), store.lifetimeOf('k')]).toEqual(['first', {}]);
});

test('the old value outlives two writes whose TTLs have run out', async () => {
  shownKey();
  const older = await writeWithTtl();
  await writeWithTtl();
  setTime(60_000);
  store.remove('k');
  await writes.undo(older, address);
  expect(store.get('k')).toBe('first');
});

test('a TTL that has only run down does not stop an undo', async () => {
  shownKey();
  const write = await writeWithTtl();
  setTime(40_000);
  store.touch('k', '?ttlMs=20500');
  await writes.undo(write, address);
  expect(store.get('k')).toBe('first');
});

test('a key that is gone before its deadline is restored only if the user chooses that', async () => {
  shownKey();
  const write = await writeWithTtl();
  store.remove('k');
  await writes.undo(write, address);
  expect([store.get('k'), found()]).toEqual([null, null]);
  await writes.undo(write, address, found());
  expect([store.get('k'), writes.all.length]).toEqual(['first', 1]);
});

test('a key that was renamed and renamed back is as the page left it', async () => {
  shownKey();
  const write = await change('mine');
  store.remove('k');
  store.set('k', 'mine');
  await writes.undo(write, address);
  expect(store.get('k')).toBe('first');
});

test("the user's choice replaces only the value that the conflict has shown", async () => {
  shownKey();
  const write = await change('mine');
  store.set('k', 'theirs');
  await writes.undo(write, address);
  store.set('k', 'unseen');
  await writes.undo(write, address, found());
  expect(store.get('k')).toBe('unseen');
  await writes.undo(write, address, found());
  expect(store.get('k')).toBe('first');
  await writes.undo(latest(), address);
  expect(store.get('k')).toBe('unseen');
});

test("another client's write between an undo's read and its write is a conflict", async () => {
  shownKey();
  const write = await change('mine');
  vi.stubGlobal('fetch', (url: string, init: RequestInit) => {
    if (init.method === 'PUT') store.set('k', 'theirs');
    return store.fetch(url, init);
  });
  await writes.undo(write, address);
  expect([store.get('k'), found()?.index]).toEqual(['theirs', 3]);
});

test('an expired key that kept its TTL is not restored as a permanent key', async () => {
  shownKey('?ttlMs=19000');
  const operation = { verb: 'set', key: 'k', value: 'mine', keepTtl: true, ttlMs: 19_000 } as const;
  await writes.perform(address, operation, writes.shown('k'));
  const write = latest();
  store.remove('k');
  await writes.undo(write, address);
  await writes.undo(write, address, found());
  expect([store.get('k'), store.lifetimeOf('k')]).toEqual(['first', { ttlMs: '19000' }]);
});

test('undoing the creation of a key that has expired writes nothing', async () => {
  const write = await writeWithTtl();
  setTime(60_000);
  store.remove('k');
  await writes.undo(write, address);
  expect([store.asked, found()]).toEqual([['PUT k', 'GET k'], null]);
  expect(write.isUndoable).toBe(false);
});

test('failed undos evict no write, and leave it undoable', async () => {
  shownKey();
  const write = await change('mine');
  store.failure = { status: 503, code: 'no-leader' };
  for (let i = 0; i < 12; i++) await writes.undo(write, address);
  expect([writes.all.length, writes.nextToUndo(latest())]).toEqual([2, write]);
});

test.each(['request', 'response'] as const)(
  'an undo whose %s is lost is applied once by a retry',
  async (part) => {
    shownKey();
    const write = await change('mine');
    store.loses = part;
    await writes.undo(write, address);
    await writes.retry(latest(), address);
    expect([store.get('k'), latest().index]).toEqual(['first', 3]);
  },
);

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
