import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeStore } from '../../../../test/fake-store.js';
import { KeyEdit } from './key-edit.svelte.js';
import { readKey } from './kv-api.js';
import { Writes } from './writes.svelte.js';

const source = {
  address: { id: 'n1', url: 'http://localhost:8000' },
  consistency: 'linearizable',
} as const;

let store: FakeStore;

beforeEach(() => {
  store = new FakeStore();
  vi.stubGlobal('fetch', store.fetch);
});
afterEach(() => vi.unstubAllGlobals());

async function editOf(key: string): Promise<KeyEdit> {
  return new KeyEdit(key, await readKey(source, key), new Writes());
}

test('a draft is written if the key has not changed', async () => {
  store.set('k', 'old');
  const edit = await editOf('k');
  expect(edit.draft).toBe('old');
  edit.draft = 'new';
  expect(await edit.save(source.address)).toBe(true);
  expect(store.get('k')).toBe('new');
});

test('JSON is edited indented, and saved on one line again', async () => {
  store.set('k', '{"a":1}');
  const edit = await editOf('k');
  expect(edit).toMatchObject({ draft: '{\n  "a": 1\n}', isUnsaved: false });
  edit.draft = edit.draft.replace('1', '2');
  await edit.save(source.address);
  expect(store.get('k')).toBe('{"a":2}');
});

test('a newer value is not overwritten before the user has seen it', async () => {
  store.set('k', 'one\ntwo');
  const edit = await editOf('k');
  edit.draft = 'one\nmine';
  const index = store.set('k', 'one\ntheirs');
  expect(await edit.save(source.address)).toBe(false);
  expect(store.get('k')).toBe('one\ntheirs');
  expect(edit.conflict?.theirs?.index).toBe(index);
  expect(await edit.save(source.address)).toBe(true);
  expect(store.get('k')).toBe('one\nmine');
});

test('overwriting fails if the key has changed again', async () => {
  store.set('k', 'a');
  const edit = await editOf('k');
  edit.draft = 'mine';
  store.set('k', 'second');
  await edit.save(source.address);
  store.set('k', 'third');
  expect(await edit.save(source.address)).toBe(false);
  expect(store.get('k')).toBe('third');
  expect(edit.conflict?.theirs?.index).toBe(3);
});

test('editing again keeps the draft and is based on the newer value', async () => {
  store.set('k', 'a');
  const edit = await editOf('k');
  edit.draft = 'mine';
  store.set('k', 'theirs');
  await edit.save(source.address);
  edit.editAgain();
  expect(edit).toMatchObject({ conflict: null, draft: 'mine' });
  expect(await edit.save(source.address)).toBe(true);
});

test('a new key is written only if it does not exist', async () => {
  const edit = new KeyEdit('group/', null, new Writes());
  edit.key = 'taken';
  edit.draft = 'mine';
  store.set('taken', 'theirs');
  expect(await edit.save(source.address)).toBe(false);
  expect(store.get('taken')).toBe('theirs');
  expect(edit.conflict).not.toBeNull();
});

test('after a failed write, the error is shown and the draft stays', async () => {
  store.set('k', 'a');
  const edit = await editOf('k');
  edit.draft = 'mine';
  store.failure = { status: 503, code: 'no-leader' };
  expect(await edit.save(source.address)).toBe(false);
  expect(edit).toMatchObject({ draft: 'mine', isSaving: false, problem: { code: 'no-leader' } });
});

test('an edit keeps the TTL that the key has now, unless the user removes it', async () => {
  store.set('k', 'v', '?ttlMs=5000');
  await (await editOf('k')).save(source.address);
  expect(store.lifetimeOf('k')).toEqual({ ttlMs: '5000' });
  await Object.assign(await editOf('k'), { expiry: 'never' }).save(source.address);
  expect(store.lifetimeOf('k')).toEqual({});
});

test.each([{ ttlMs: '5000' }, { lease: '7' }])(
  'a key with %o that is gone is created again only after the question, and then has the same',
  async (lifetime) => {
    store.set('k', 'v', `?${new URLSearchParams(lifetime).toString()}`);
    const edit = await editOf('k');
    store.remove('k');
    expect(await edit.save(source.address)).toBe(false);
    expect([edit.conflict?.theirs, store.get('k')]).toEqual([null, null]);
    expect(await edit.save(source.address)).toBe(true);
    expect(store.lifetimeOf('k')).toEqual(lifetime);
  },
);
