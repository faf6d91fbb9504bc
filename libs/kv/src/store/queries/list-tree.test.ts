import { compareKeys, type KeyTree } from '@quorate/contract';
import { anyCharacter, fc, test } from '@quorate/test-kit/properties';
import { expect, it } from 'vitest';
import { storeWith, withVisitCount } from '../test/machine.js';
import { endOfPrefix } from './list-keys.js';
import { listTree } from './list-tree.js';

const part = fc.constantFrom('', 'a', 'ab', 'ü', '\u{1F600}', '\u{10FFFF}');
const key = fc.array(part, { minLength: 1, maxLength: 4 }).map((parts) => parts.join('/'));
const nameOf = (item: KeyTree['items'][number]) => (item.kind === 'group' ? item.prefix : item.key);

/** The keys and groups directly under a prefix, computed from all keys. */
function expected(keys: readonly string[], prefix: string): string[] {
  const names = keys
    .filter((key) => key.startsWith(prefix))
    .map((key) => {
      const end = key.indexOf('/', prefix.length);
      return end === -1 ? key : key.slice(0, end + 1);
    });
  return [...new Set(names)].sort(compareKeys);
}

test.prop([fc.uniqueArray(key, { maxLength: 20 }), key, fc.integer({ min: 1, max: 3 })])(
  'the pages have each key and each group under the prefix once',
  (keys, prefix, limit) => {
    const { keys: stored } = storeWith(keys.filter((key) => key !== ''));
    const paged: string[] = [];
    for (let after: string | null = null; ;) {
      const page = listTree(stored, { prefix, after, limit }, '/');
      paged.push(...page.items.map(nameOf));
      after = page.next;
      if (after === null) break;
    }
    expect(paged).toEqual(expected([...stored.keys()], prefix));
  },
);

it('a key has its size and index, a group only its prefix', () => {
  const { keys } = storeWith(['a', 'a/b', 'a/c/d', 'b'], 'four');
  expect(listTree(keys, { prefix: '', after: null, limit: 10 }, '/')).toEqual({
    items: [
      { kind: 'key', key: 'a', bytes: 4, index: 1 },
      { kind: 'group', prefix: 'a/' },
      { kind: 'key', key: 'b', bytes: 4, index: 4 },
    ],
    next: null,
  });
});

it('a page starts after the cursor, even if its key or group was removed', () => {
  const { keys } = storeWith(['a/x', 'c/x', 'e']);
  const names = (after: string) =>
    listTree(keys, { prefix: '', after, limit: 10 }, '/').items.map(nameOf);
  expect(names('b')).toEqual(['c/', 'e']);
  expect(names('b/')).toEqual(['c/', 'e']);
  expect(names('c/')).toEqual(['e']);
});

it('a delimiter can have several characters', () => {
  const { keys } = storeWith(['user::1', 'user:2']);
  const { items } = listTree(keys, { prefix: '', after: null, limit: 10 }, '::');
  expect(items.map(nameOf)).toEqual(['user:2', 'user::']);
});

it('a listing visits only one key of each group', () => {
  const { keys, visits } = withVisitCount(
    storeWith(Array.from({ length: 500 }, (_, i) => `g${i % 10}/${i}`)).keys,
  );
  expect(listTree(keys, { prefix: '', after: null, limit: 1000 }, '/').items).toHaveLength(10);
  expect(visits()).toBe(10);
});

const keys = fc.string({ unit: anyCharacter });
const prefix = fc.oneof(
  keys,
  fc.constantFrom('a/', 'a\uD7FF', '\u{10FFFF}', 'b\u{10FFFF}\u{10FFFF}'),
);

test.prop([prefix, keys, keys])(
  'the result is greater than all keys with the prefix, and no other key is in between',
  (prefix, rest, other) => {
    const end = endOfPrefix(prefix);
    const comesBefore = (key: string) => end === null || compareKeys(key, end) < 0;
    expect(comesBefore(prefix + rest)).toBe(true);
    const follows = compareKeys(other, prefix) > 0 && !other.startsWith(prefix);
    expect(comesBefore(other)).toBe(!follows);
  },
);

test('the result skips the surrogates, and is null if no greater key is possible', () => {
  expect(endOfPrefix('a\uD7FF')).toBe('a\uE000');
  expect(endOfPrefix('a\u{10FFFF}')).toBe('b');
  expect(endOfPrefix('\u{10FFFF}')).toBeNull();
});
