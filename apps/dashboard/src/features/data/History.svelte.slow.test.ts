import type { Access } from '@quorate/contract';
import { eventually } from '@quorate/test-kit';
import { fireEvent, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeStore } from '../../../test/fake-store.js';
import { observed } from '../../../test/observed.js';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import { nodeToken } from '../../api/node-token.js';
import Data from './Data.svelte';

let store: FakeStore;

beforeEach(() => {
  store = new FakeStore();
  store.set('prices/tea', '4');
  store.set('prices/tea', '0');
  // The pauses between reads pass when a test says so.
  vi.useFakeTimers({ shouldAdvanceTime: true, toFake: ['setTimeout', 'clearTimeout', 'Date'] });
  vi.stubGlobal('fetch', store.fetch);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  window.location.hash = '';
});

function visit(query: string, access?: Access): void {
  window.location.hash = `#/data?${query}`;
  const services = servicesSeeing(observed());
  services.cluster.subscribeToKeys = store.subscribeToKeys;
  if (access) nodeToken.accepted(null, access);
  renderWith(services, Data, {});
}

const wordsOf = (element: Element) => element.textContent.replaceAll(/\s+/g, ' ').trim();
const summaries = () => [...document.querySelectorAll('li summary')];
const rows = () => summaries().map((row) => wordsOf(row).replace(/ index .*/, ''));
const searches = () => store.asked.filter((one) => one === 'GET /history').length;
const click = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }));
const restEnds = () => vi.advanceTimersByTimeAsync(60_000);

async function toggle(words: string): Promise<void> {
  const find = () => summaries().find((row) => wordsOf(row).startsWith(words));
  await eventually(() => expect(find()).toBeDefined());
  await fireEvent.click(find()!);
}

/** Writes the key several times, and lets each pause end. */
async function keepWriting(): Promise<void> {
  for (const value of ['a', 'b', 'c']) {
    store.set('prices/tea', value);
    await restEnds();
  }
}

test('the history is read only while it is open, and then follows the key', async () => {
  visit('key=prices/tea');
  await fireEvent.click(await screen.findByText('History'));
  await eventually(() => expect(rows()).toEqual(['Overwritten was “4”', 'Created']));
  expect(wordsOf(summaries()[0]!)).toContain('index 2 · time unknown');
  expect(wordsOf(screen.getByTestId('history'))).toContain('n1 reaches back to index 1.');
  store.set('prices/tea', '1');
  await restEnds();
  await eventually(() => expect(rows()[0]).toBe('Overwritten was “0”'));

  await fireEvent.click(screen.getByText('History'));
  await eventually(() => expect(rows()).toEqual([]));
  const before = searches();
  await keepWriting();
  expect(searches()).toBe(before);
});

test('the history of a busy key is searched at most twice a second', async () => {
  const start = Date.now();
  visit('key=prices/tea&history=open');
  await eventually(() => expect(rows()).toHaveLength(2));
  for (let i = 0; i < 40; i++) {
    store.set('prices/tea', String(i));
    await vi.advanceTimersByTimeAsync(250);
  }
  expect(searches()).toBeLessThanOrEqual(1 + (Date.now() - start) / 500);
});

test('a search continues through empty pages', async () => {
  for (let i = 0; i < 10; i++) store.set('other', '');
  store.pageSize = 3;
  visit('key=prices/tea&history=open');
  await eventually(() => expect(rows()).toEqual(['Overwritten was “4”', 'Created']));
});

test('Older and Newer turn the pages', async () => {
  for (let i = 1; i <= 10; i++) store.set('prices/tea', `v${i}`);
  visit('key=prices/tea&history=open');
  await click('Older');
  await eventually(() => expect(rows()).toEqual(['Overwritten was “4”', 'Created']));
  await click('Newer');
  await eventually(() => expect(rows()[0]).toBe('Overwritten was “v9”'));
});

test('a deleted key is restored from its own panel, and Undo deletes it again', async () => {
  await store.fetch('http://localhost/kv/prices%2Ftea', { method: 'DELETE' });
  visit('key=prices/tea&history=open');
  await screen.findByText('There is no such key.');
  await toggle('Deleted');
  await click('Restore');
  await screen.findByText(/Committed at index 4, via/);
  expect(store.get('prices/tea')).toBe('0');
  await click('Undo the change of prices/tea');
  await eventually(() => expect(store.get('prices/tea')).toBeNull());
});

test('Restore asks before it overwrites a value that the difference has not shown', async () => {
  visit('prefix=prices/&history=open');
  await toggle('Overwritten tea');
  await screen.findByRole('button', { name: 'Restore' });
  await keepWriting();
  await click('Restore');
  const conflict = await screen.findByTestId('conflict');
  expect([...conflict.querySelectorAll('.text')].map(wordsOf)).toEqual(['c', '4']);
  expect(store.get('prices/tea')).toBe('c');
  await click('Overwrite');
  await eventually(() => expect(store.get('prices/tea')).toBe('4'));
});

test('a value with a TTL cannot be restored, and a restored value has no TTL', async () => {
  store.set('prices/tea', 'offer', '?ttlMs=60000');
  store.set('prices/tea', 'last offer', '?ttlMs=60000');
  visit('key=prices/tea&history=open');
  await toggle('Overwritten (value not kept)');
  await screen.findByText(/Such values are not kept/);
  expect(screen.queryByRole('button', { name: 'Restore' })).toBeNull();
  await toggle('Overwritten was “4”');
  await screen.findByText(/The restored one will have no TTL/);
  await click('Restore');
  await eventually(() => expect(store.get('prices/tea')).toBe('4'));
  expect(store.lifetimeOf('prices/tea')).not.toHaveProperty('ttlMs');
});

test('a difference names changed line endings, and shows at most 500 lines', async () => {
  const many = (word: string) => Array.from({ length: 400 }, (_, i) => `${word}${i}`).join('\n');
  for (const value of [many('old'), many('new').replaceAll('\n', '\r\n'), many('new')]) {
    store.set('list', value);
  }
  visit('key=list&history=open');
  await toggle('Overwritten was “new');
  await screen.findByText(/differ only in line endings/);
  await toggle('Overwritten was “old');
  await screen.findByText('and 300 more');
  expect(document.querySelectorAll('.diff tr')).toHaveLength(500);
});

test('a selected range gives its command, and the rows stay until it is cleared', async () => {
  store.set('prices/jam', '2');
  visit('prefix=prices/&history=open');
  const boxes = await within(await screen.findByTestId('history')).findAllByRole('checkbox');
  // This read is already due when the user selects.
  store.set('prices/jam', '3');
  await vi.advanceTimersByTimeAsync(300);
  const before = rows();
  await fireEvent.click(boxes[0]!);
  await fireEvent.click(boxes[2]!);
  screen.getByText(/^npx quorate undo --prefix prices\/ --from 1 --to 3 --url http:\S+$/);
  expect(boxes[1]).toHaveProperty('indeterminate', true);
  await restEnds();
  const searched = searches();
  await keepWriting();
  expect([rows(), searches()]).toEqual([before, searched]);
  await click('Clear the selection');
  await eventually(() => expect(rows()).toHaveLength(7));
});

test('the changes of all keys offer no command, but lead to the folder', async () => {
  visit('history=open');
  await toggle('Overwritten prices/tea');
  const link = await screen.findByRole('link', { name: 'Open its folder' });
  expect(link.getAttribute('href')).toBe('#/data?history=open&prefix=prices%2F');
  expect(within(screen.getByTestId('history')).queryByRole('checkbox')).toBeNull();
});

test('a node without a history is named, and is not asked again', async () => {
  store.historyFailure = { status: 404, code: 'not-found' };
  visit('key=prices/tea&history=open');
  await screen.findByText(/n1 keeps no history/);
  await restEnds();
  const before = searches();
  await keepWriting();
  expect(searches()).toBe(before);
});

test('Try again repeats a rejected search', async () => {
  store.historyFailure = { status: 403, code: 'outside-limits' };
  visit('key=prices/tea&history=open');
  await screen.findByText(/outside-limits/);
  await restEnds();
  store.historyFailure = null;
  await click('Try again');
  await eventually(() => expect(rows()).toHaveLength(2));
});

test.each<[Access, RegExp]>([
  [
    { name: null, role: 'reader', limits: null },
    /permission to write here\. This needs a token with the role writer/,
  ],
  [
    { name: 'jam', role: 'writer', limits: { read: ['prices/'], write: ['prices/jam'] } },
    /only under prices\/jam/,
  ],
])('a token that may not write the key is told why, and asks no node: %j', async (access, why) => {
  visit('key=prices/tea&history=open', access);
  await within(await screen.findByTestId('history')).findByText(why);
  await restEnds();
  expect(searches()).toBe(0);
});
