import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { eventually } from '../../../../test/eventually.js';
import { FakeStore } from '../../../../test/fake-store.js';
import { DataDesk } from './data-desk.svelte.js';
import { Drafts } from './drafts.js';

const source = {
  address: { id: 'n1', url: 'http://localhost:8000' },
  consistency: 'linearizable',
} as const;

let store: FakeStore;
let data: DataDesk;

beforeEach(async () => {
  store = new FakeStore();
  for (const key of ['a/1', 'b']) store.set(key, 'v');
  vi.stubGlobal('fetch', store.fetch);
  data = new DataDesk(new Drafts());
  data.ask(source, '');
  await eventually(() => expect(labels()).toEqual(['a/', 'b']));
});
afterEach(() => {
  data.close();
  vi.unstubAllGlobals();
});

function labels(): string[] {
  const { rows } = data.browser;
  const all = Array.from({ length: rows.length }, (_, at) => rows.at(at)!);
  return all.map((row) => (row.kind === 'rest' ? row.state : row.label));
}
const told = (key: string, index: number, bytes: number | null = 1) =>
  data.told({ index, changes: [{ key, index, bytes }] }, 0);

test('a reported change appears in the tree and is highlighted', () => {
  told('c', 9);
  expect(labels()).toEqual(['a/', 'b', 'c']);
  expect([...data.fresh.keys()]).toEqual(['c']);
  told('b', 10, null);
  expect(labels()).toEqual(['a/', 'c']);
});

test('the open key is read again when it changes', async () => {
  data.show('b');
  await eventually(() => expect(data.open?.found?.index).toBe(2));
  told('b', store.set('b', 'new'));
  await eventually(() => expect(data.open?.found?.index).toBe(3));
  expect(data.open?.change).toBeNull();
});

test('an edited key is not read again, but a change is shown', async () => {
  data.show('b');
  await eventually(() => expect(data.open?.found).not.toBeNull());
  data.startEdit();
  const asked = store.asked.length;
  told('b', store.set('b', 'new'));
  expect(data.open?.change).toMatchObject({ key: 'b', index: 3 });
  expect(data.open?.found?.index).toBe(2);
  expect(store.asked).toHaveLength(asked);
});

test('after a lost connection, everything is read again', async () => {
  const start = { index: 2, changes: [] };
  data.told(start, 0);
  store.set('z', 'v');
  data.told(start, 0);
  await eventually(() => expect(labels()).toEqual(['a/', 'b', 'z']));
});

test('after too many changes at once, the tree says that it may be outdated', async () => {
  store.set('z', 'v');
  data.told({ index: 3, changes: null }, 0);
  expect(data.browser.isOutdated).toBe(true);
  data.refresh();
  await eventually(() => expect(labels()).toEqual(['a/', 'b', 'z']));
  expect(data.browser.isOutdated).toBe(false);
});

test('after a failed read, the old keys stay, and the read is retried when there is a leader', async () => {
  store.failure = { status: 503, code: 'no-leader' };
  data.refresh();
  await eventually(() => expect(data.browser.problem).toMatchObject({ code: 'no-leader' }));
  expect(labels()).toEqual(['a/', 'b']);
  store.failure = null;
  store.set('z', 'v');
  data.retry();
  await eventually(() => expect(labels()).toEqual(['a/', 'b', 'z']));
  expect(data.browser.problem).toBeNull();
});

test('opening a group loads its keys in pages', async () => {
  for (const key of ['a/2', 'a/3']) store.set(key, 'v');
  store.pageSize = 2;
  data.browser.toggle('a/');
  await eventually(() => expect(labels()).toEqual(['a/', '1', '2', 'more', 'b']));
  data.browser.more('a/');
  await eventually(() => expect(labels()).toEqual(['a/', '1', '2', '3', 'b']));
  data.browser.toggle('a/');
  expect(labels()).toEqual(['a/', 'b']);
});

test('a draft is kept while other keys are shown, until it is cancelled', async () => {
  data.show('b');
  await eventually(() => expect(data.open?.found).not.toBeNull());
  data.startEdit();
  data.edit!.draft = 'edited';
  data.startNew('');
  data.edit!.draft = 'new';
  data.show('a/1');
  expect(data.edit).toBeNull();
  data.startNew('');
  expect(data.edit?.draft).toBe('new');
  data.show('b');
  expect(data.edit?.draft).toBe('edited');
  data.endEdit();
  data.show('b');
  expect(data.edit).toBeNull();
});
