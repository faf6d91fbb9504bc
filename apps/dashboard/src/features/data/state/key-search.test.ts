import { eventually } from '@quorate/test-kit';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeStore } from '../../../../test/fake-store.js';
import { KeySearch } from './key-search.svelte.js';

const source = {
  address: { id: 'n1', url: 'http://localhost:8000' },
  consistency: 'local',
} as const;

let store: FakeStore;

beforeEach(() => {
  store = new FakeStore();
  vi.stubGlobal('fetch', store.fetch);
});
afterEach(() => vi.unstubAllGlobals());

const keysOf = ({ rows }: KeySearch) =>
  Array.from({ length: rows.length }, (_, at) => rows.at(at)?.id);
const settled = (search: KeySearch) => eventually(() => expect(search.state).not.toBe('searching'));

test('a search continues after answers without results', async () => {
  for (let i = 10; i < 50; i++) store.set(`k${i}`, '');
  store.pageSize = 10;
  const search = new KeySearch();
  search.find(source, '49');
  await settled(search);
  expect(search.state).toBe('done');
  expect(keysOf(search)).toEqual(['key k49']);
  // A page of an earlier test in this process may still ask for something else.
  expect(store.asked.filter((request) => request.includes('49'))).toHaveLength(4);
});

test('a search pauses after many results', async () => {
  for (let i = 0; i < 700; i++) store.set(`k${String(i).padStart(3, '0')}`, '');
  store.pageSize = 500;
  const search = new KeySearch();
  search.find(source, 'k');
  await settled(search);
  expect(search).toMatchObject({ state: 'paused', reached: 'k499' });
  search.more();
  await settled(search);
  expect(search.state).toBe('done');
  expect(search.rows.length).toBe(700);
});

test('a new text replaces the running search', async () => {
  for (const key of ['a', 'b']) store.set(key, '');
  const search = new KeySearch();
  search.find(source, 'a');
  search.find(source, 'b');
  await settled(search);
  expect(keysOf(search)).toEqual(['key b']);
});

test('a failed search can continue', async () => {
  store.set('a', '');
  store.failure = { status: 503, code: 'no-leader' };
  const search = new KeySearch();
  search.find(source, 'a');
  await settled(search);
  expect(search).toMatchObject({ state: 'failed', problem: { code: 'no-leader' } });
  store.failure = null;
  search.more();
  await settled(search);
  expect(search).toMatchObject({ state: 'done', problem: null });
});
