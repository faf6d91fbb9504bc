import type { StateChild, StateHistory, StateHistoryEntry } from '@quorate/contract';
import { eventually } from '@quorate/test-kit';
import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeStore } from '../../../../test/fake-store.js';
import { observed } from '../../../../test/observed.js';
import { renderWith, servicesSeeing } from '../../../../test/services.js';
import Data from '../Data.svelte';

type Value = string | number | Value[] | { [key: string]: Value };

let states: Record<string, { index: number; root: Value }>;
let asked: string[];
/** By the `path` and `from` of the request. */
let histories: Record<string, StateHistory>;

function described(value: Value, path: string): Omit<StateChild, 'key' | 'keyPath'> {
  return typeof value === 'object'
    ? { path, kind: 'object', size: Object.keys(value).length, preview: '{…}' }
    : { path, kind: 'number', size: null, preview: String(value) };
}

function answer({ pathname, searchParams }: URL): Response {
  const [name, path] = [pathname.split('/')[2], searchParams.get('path') ?? ''];
  const isHistory = pathname.endsWith('/history');
  const history = histories[path + (searchParams.get('from') ?? '')];
  if (isHistory) return Response.json(history ?? page([]));
  asked.push(name === undefined ? 'list' : name + path);
  if (name === undefined) {
    const items = Object.entries(states).map(([one, { index }]) => ({ name: one, index }));
    return Response.json({ items: items.map((item) => ({ ...item, bytes: 9, migration: 0 })) });
  }
  const { index, root } = states[name]!;
  const steps = path.split('/').slice(1);
  const value = steps.reduce((parent, step) => (parent as Record<string, Value>)[step]!, root);
  const all = typeof value === 'object' ? Object.entries(value) : [];
  const start = Number(searchParams.get('start'));
  const end = start + Number(searchParams.get('limit'));
  const children = all
    .slice(start, end)
    .map(([key, child]) => ({ key, keyPath: null, ...described(child, `${path}/${key}`) }));
  const next = end < all.length ? end : null;
  return Response.json({ index, ...described(value, path), children, next });
}

beforeEach(() => {
  asked = [];
  histories = {};
  const store = new FakeStore();
  vi.stubGlobal('fetch', (url: string, init: RequestInit) =>
    url.includes('/states') ? Promise.resolve(answer(new URL(url))) : store.fetch(url, init),
  );
});
afterEach(() => {
  vi.unstubAllGlobals();
  window.location.hash = '';
});

function visit(hash: string, view = observed()): void {
  window.location.hash = hash;
  renderWith(servicesSeeing(view), Data, {});
}

const row = (name: RegExp) => screen.findByRole('treeitem', { name });
const press = (key: string) => fireEvent.keyDown(screen.getByRole('tree'), { key });

test('a node without states gives a note and no error', async () => {
  states = {};
  visit('#/data/states');
  await screen.findByText(/^No states/);
  expect(screen.queryByRole('alert')).toBeNull();
});

test('an open branch follows its state, and nothing else is read again', async () => {
  const other = { index: 4, root: { seats: 1 } };
  states = { other, stock: { index: 5, root: { items: { apple: 1 }, closed: { a: 1 } } } };
  const view = $state(observed());
  visit('#/data/states', view);
  await fireEvent.click(await row(/^items/));
  await row(/^apple ?: 1/);

  asked = [];
  states = { other, stock: { index: 11, root: { items: { apple: 2 }, closed: { a: 2 } } } };
  view.nodes[0]!.status!.appliedIndex += 1;
  await row(/^apple ?: 2/);
  await eventually(() => expect(new Set(asked)).toEqual(new Set(['list', 'stock', 'stock/items'])));
});

test('the keyboard leads through the pages of a branch', async () => {
  states = { stock: { index: 5, root: Array.from({ length: 102 }, (_, at) => at) } };
  visit('#/data/states');
  await row(/^0 ?: 0/);
  await press('End');
  await press('Enter');
  await row(/^101 ?: 101/);
  await row(/^Previous 1–100 of 102/);
  await press('ArrowDown');
  await press('Enter');
  await row(/^0 ?: 0/);
});

const entry = (index: number, text: string): StateHistoryEntry => ({
  index,
  term: 1,
  replica: 'n2',
  kind: 'actions',
  calls: [{ action: 'put', arguments: text, result: text }],
  callCount: 1,
  errors: [],
  changes: [{ path: '/a', type: 'set', value: text }],
  changeCount: 1,
});
const page = (items: StateHistoryEntry[], end: Partial<StateHistory> = {}): StateHistory => ({
  items,
  next: null,
  isCompacted: false,
  ...end,
});

test('older actions lead back to the snapshot', async () => {
  states = { stock: { index: 5, root: {} } };
  histories = {
    '': page([entry(5, '2')], { next: 4 }),
    4: page([entry(4, '1')], { isCompacted: true }),
  };
  visit('#/data/states');
  await screen.findByText('from n2 · entry 5');
  await fireEvent.click(screen.getByText('Older'));
  await screen.findByText('from n2 · entry 4');
  screen.getByText(/only in a snapshot/);
});

test('the first click on an open state selects it, and the second closes it', async () => {
  states = { stock: { index: 5, root: { a: 1 } } };
  visit('#/data/states');
  const stock = await row(/^stock/);
  for (const isOpen of ['true', 'false']) {
    await fireEvent.click(stock);
    expect(stock.getAttribute('aria-expanded')).toBe(isOpen);
  }
});

test('markup in a state and its actions stays text', async () => {
  states = { stock: { index: 5, root: { '<i>': '<img src=x>' } } };
  histories['/<i>'] = page([entry(5, '<img src=x>')]);
  visit('#/data/states');
  await fireEvent.click(await row(/^<i> ?: <img src=x>/));
  await eventually(() => expect(screen.getAllByText('<img src=x>')).toHaveLength(5));
  expect(document.querySelector('img, i')).toBeNull();
});
