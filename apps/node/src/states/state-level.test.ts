import { StateLevel } from '@quorate/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import { levelOf } from './state-level.js';

const childrenAt = (root: object, path = '') => levelOf({ root, index: 1 }, { path })!.children;

it('shows the kind, the size and a preview of everything that a state can hold', () => {
  const root = {
    object: { a: 1, b: 'x', c: [] },
    array: [1, 2, 3, 4, 5, 6, 7],
    map: new Map([['a', new Set()]]),
    set: new Set([1n]),
    date: new Date(0),
    never: new Date(NaN),
    bytes: Buffer.of(1, 255),
    string: '😀'.repeat(100),
    number: -0,
    bigint: 10n ** 20n,
    boolean: true,
    null: null,
    undefined,
  };
  const level = StateLevel.parse({ index: 1, ...levelOf({ root, index: 1 }, {}) });
  expect(level.children.map(({ kind, size, preview }) => [kind, size, preview])).toEqual([
    ['object', 3, '{a: 1, b: "x", c: […]}'],
    ['array', 7, '[1, 2, 3, 4, 5, …]'],
    ['map', 1, 'Map {"a" => Set {…}}'],
    ['set', 1, 'Set {1n}'],
    ['date', null, '1970-01-01T00:00:00.000Z'],
    ['date', null, 'Invalid Date'],
    ['bytes', 2, '01ff'],
    ['string', 200, `${'😀'.repeat(59)}…`],
    ['number', null, '-0'],
    ['bigint', null, '100000000000000000000n'],
    ['boolean', null, 'true'],
    ['null', null, 'null'],
    ['undefined', null, 'undefined'],
  ]);
  expect(levelOf({ root, index: 1 }, { path: '/string' })?.preview).toBe(root.string);
});

it('the path of each child leads to it, whatever its key is, also through a URL', () => {
  const names = ['', 'a/b', '~1', '~@0', '~=1', '1', '__proto__', '\ud800', 'x'.repeat(5000)];
  const keys = [...names, 1, -1, 0.5, NaN, 1n, true, null, undefined, new Date(0), { id: 7 }];
  const root = {
    object: Object.fromEntries(names.map((name, at) => [name, at])),
    map: new Map(keys.map((key, at) => [key, at])),
    set: new Set(keys),
    array: keys,
  };
  const children = childrenAt(root).flatMap(({ path }) => childrenAt(root, path));
  expect(children).toHaveLength(names.length + 3 * keys.length);
  for (const { path, kind, preview } of children) {
    const found = levelOf(
      { root, index: 1 },
      { path: decodeURIComponent(encodeURIComponent(path)) },
    );
    expect([found?.kind, found?.preview.slice(0, 99)], path).toEqual([kind, preview.slice(0, 99)]);
    expect(path.length).toBeLessThan(200);
  }
  const { keyPath } = childrenAt(root, '/map').at(-1)!;
  expect(childrenAt(root, keyPath!)).toMatchObject([{ key: 'id', preview: '7' }]);
});

it.each(['/b', '/constructor', '/a/length', '/a/1', '/a/0/0', '/a/-1', '/~@-1', '/~@9', '/m/1'])(
  'finds nothing at %s',
  (path) =>
    expect(levelOf({ root: { a: ['text'], m: new Map([[1, 1]]) }, index: 1 }, { path })).toBeNull(),
);

it('pages cover all children once', () => {
  const items = [0, 1, 2, 3];
  for (const root of [
    items,
    new Set(items),
    new Map(items.entries()),
    { a: 0, b: 1, c: 2, d: 3 },
  ]) {
    const pages = [0, 2, 4].map((start) => levelOf({ root, index: 1 }, { start, limit: 2 })!);
    expect(pages.map(({ next }) => next)).toEqual([2, null, null]);
    expect(pages.flatMap(({ children }) => children.map(({ preview }) => +preview))).toEqual(items);
  }
});

it('lists the fields of an object once, however often it occurs in the path and the page', () => {
  const root: Record<string, unknown> = {};
  for (let at = 0; at < 200; at++) root[`field ${at}`] = root;
  const keys = vi.spyOn(Object, 'keys');
  onTestFinished(() => keys.mockRestore());
  const level = levelOf({ root, index: 1 }, { path: '/~@1/~@2' });
  const calls = keys.mock.calls.length;
  expect([level?.children.length, calls]).toEqual([100, 1]);
});

const numbers = Array.from({ length: 1000 }, (_, i) => i);

it('lists the fields of an object once for all its pages, and again after a change', () => {
  const root: Record<string, number> = Object.fromEntries(numbers.map((i) => [`k${i}`, i]));
  const keys = vi.spyOn(Object, 'keys');
  onTestFinished(() => keys.mockRestore());
  for (const start of [0, 100, 900]) levelOf({ root, index: 1 }, { start });
  expect(keys.mock.calls.length).toBe(1);
  delete root.k0;
  expect(levelOf({ root, index: 2 }, { limit: 1 })).toMatchObject({
    size: 999,
    children: [{ key: 'k1' }],
  });
});

it.each([new Map(numbers.entries()), new Set(numbers)])(
  'all pages of a Map or Set together read each key once',
  (root) => {
    let reads = 0;
    root.keys = () => {
      const keys = numbers.values();
      const next = keys.next.bind(keys);
      return Object.assign(keys, { next: () => (reads++, next()) });
    };
    levelOf({ root, index: 1 }, {});
    expect(reads).toBeLessThan(110);
    for (let start = 100; start < 1000; start += 100) levelOf({ root, index: 1 }, { start });
    expect(reads).toBeLessThan(1010);
  },
);
