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
  expect(await edit.save(source)).toBe(true);
  expect(store.get('k')).toBe('new');
});

test('a newer value is not overwritten, but compared with the draft', async () => {
  store.set('k', 'one\ntwo');
  const edit = await editOf('k');
  edit.draft = 'one\nmine';
  const index = store.set('k', 'one\ntheirs');
  expect(await edit.save(source)).toBe(false);
  expect(store.get('k')).toBe('one\ntheirs');
  expect(edit.conflict?.theirs?.index).toBe(index);
  expect(edit.conflict?.lines).toMatchObject([
    { kind: 'same', text: 'one' },
    { kind: 'theirs', text: 'theirs' },
    { kind: 'yours', text: 'mine' },
  ]);
  expect(await edit.overwrite(source)).toBe(true);
  expect(store.get('k')).toBe('one\nmine');
});

test('overwriting fails if the key has changed again', async () => {
  store.set('k', 'a');
  const edit = await editOf('k');
  edit.draft = 'mine';
  store.set('k', 'second');
  await edit.save(source);
  store.set('k', 'third');
  expect(await edit.overwrite(source)).toBe(false);
  expect(store.get('k')).toBe('third');
  expect(edit.conflict?.lines).toMatchObject([{ text: 'third' }, { text: 'mine' }]);
});

test('editing again keeps the draft and is based on the newer value', async () => {
  store.set('k', 'a');
  const edit = await editOf('k');
  edit.draft = 'mine';
  store.set('k', 'theirs');
  await edit.save(source);
  edit.editAgain();
  expect(edit).toMatchObject({ conflict: null, draft: 'mine' });
  expect(await edit.save(source)).toBe(true);
});

test('without the condition, the last write wins', async () => {
  store.set('k', 'a');
  const edit = await editOf('k');
  edit.draft = 'mine';
  edit.isGuarded = false;
  store.set('k', 'theirs');
  expect(await edit.save(source)).toBe(true);
  expect(store.get('k')).toBe('mine');
});

test('a new key is written only if it does not exist', async () => {
  const edit = new KeyEdit('group/', null, new Writes());
  edit.key = 'taken';
  edit.draft = 'mine';
  store.set('taken', 'theirs');
  expect(await edit.save(source)).toBe(false);
  expect(store.get('taken')).toBe('theirs');
  expect(edit.conflict).not.toBeNull();
});

test('after a failed write, the error is shown and the draft stays', async () => {
  store.set('k', 'a');
  const edit = await editOf('k');
  edit.draft = 'mine';
  store.failure = { status: 503, code: 'no-leader' };
  expect(await edit.save(source)).toBe(false);
  expect(edit).toMatchObject({ draft: 'mine', isSaving: false, problem: { code: 'no-leader' } });
});

test('undoing a write without the guard restores the value that it overwrote', async () => {
  store.set('k', 'theirs');
  const writes = new Writes();
  const edit = new KeyEdit('k', null, writes);
  edit.isGuarded = false;
  await edit.save(source);
  await writes.undo(writes.all[0]!, source.address);
  expect(store.get('k')).toBe('theirs');
});

test('an edit keeps the time that a key has left, unless the user removes it', async () => {
  store.set('k', 'v', '?ttlMs=86400000');
  await (await editOf('k')).save(source);
  expect(Number(store.lifetimeOf('k').ttlMs)).toBeCloseTo(86_400_000, -6);
  await Object.assign(await editOf('k'), { expiry: 'never' }).save(source);
  expect(store.lifetimeOf('k')).toEqual({});
});
