import { eventually } from '@quorate/test-kit';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeStore } from '../../../../test/fake-store.js';
import { KeySearch } from './key-search.svelte.js';
import type { Source } from './kv-api.js';

const source = {
  address: { id: 'n1', url: 'http://localhost:8000' },
  consistency: 'local',
} as const;

let store: FakeStore;
let page: { source: Source | null; root: string; refreshes: number };

beforeEach(() => {
  store = new FakeStore();
  page = { source, root: '', refreshes: 0 };
  vi.stubGlobal('fetch', store.fetch);
});
afterEach(() => vi.unstubAllGlobals());

const keysOf = ({ rows }: KeySearch) =>
  Array.from({ length: rows.length }, (_, at) => rows.at(at)?.id);
const settled = (search: KeySearch) => eventually(() => expect(search.state).not.toBe('searching'));

test('a search continues after answers without results', async () => {
  for (let i = 10; i < 50; i++) store.set(`k${i}`, '');
  store.pageSize = 10;
  const search = new KeySearch(page);
  search.find('49');
  await settled(search);
  expect(search.state).toBe('done');
  expect(keysOf(search)).toEqual(['key k49']);
  // A page of an earlier test in this process may still ask for something else.
  expect(store.asked.filter((request) => request.includes('49'))).toHaveLength(4);
});

test('a search pauses after many results', async () => {
  for (let i = 0; i < 700; i++) store.set(`k${String(i).padStart(3, '0')}`, '');
  store.pageSize = 500;
  const search = new KeySearch(page);
  search.find('k');
  await settled(search);
  expect(search).toMatchObject({ state: 'paused', reached: 'k499' });
  search.more();
  await settled(search);
  expect(search.state).toBe('done');
  expect(search.rows.length).toBe(700);
});

test('a new text replaces the running search', async () => {
  for (const key of ['a', 'b']) store.set(key, '');
  const search = new KeySearch(page);
  search.find('a');
  search.find('b');
  await settled(search);
  expect(keysOf(search)).toEqual(['key b']);
});

test('a failed search can continue', async () => {
  store.set('a', '');
  store.failure = { status: 503, code: 'no-leader' };
  const search = new KeySearch(page);
  search.find('a');
  await settled(search);
  expect(search).toMatchObject({ state: 'failed', problem: { code: 'no-leader' } });
  store.failure = null;
  search.more();
  await settled(search);
  expect(search).toMatchObject({ state: 'done', problem: null });
});

test('a value search continues at another node, after the last key that it has read', async () => {
  for (const key of ['a', 'b']) store.set(key, 'needle');
  store.pageSize = 1;
  const search = new KeySearch(page);
  search.find('needle', { inValues: true });
  page.source = null;
  await settled(search);
  expect(keysOf(search)).toEqual(['key a']);

  const fetch = vi.fn(store.fetch);
  vi.stubGlobal('fetch', fetch);
  page.source = { ...source, address: { id: 'n2', url: 'http://localhost:8001' } };
  page.refreshes += 1;
  search.recover();
  await settled(search);
  expect(keysOf(search)).toEqual(['key a', 'key b']);
  expect(fetch).toHaveBeenCalledWith(expect.stringMatching(/:8001.*after=a/), expect.anything());
});

test('a search that keeps failing is retried only after a change, and gives up after five attempts', async () => {
  store.failure = { status: 503, code: 'no-leader' };
  const search = new KeySearch(page);
  search.find('needle');
  const attempts: number[] = [];
  for (; page.refreshes < 7; page.refreshes++) {
    await settled(search);
    search.recover();
    await settled(search);
    attempts.push(store.asked.filter((request) => request.includes('needle')).length);
  }
  expect(attempts).toEqual([1, 2, 3, 4, 5, 5, 5]);
});

test('a response from before a write does not undo it in the results', async () => {
  for (const key of ['k2', 'k3']) store.set(key, '');
  const search = new KeySearch(page);
  search.find('k');
  search.update('k3', null);
  search.update('k1', '');
  search.update('K', 'k');
  await settled(search);
  expect(keysOf(search)).toEqual(['key k1', 'key k2']);
});
