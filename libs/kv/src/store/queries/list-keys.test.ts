import { expect, it } from 'vitest';
import { fc, test } from '../../../../../tools/vitest/properties.js';
import { withVisitCount, storeWith } from '../test/machine.js';
import { listKeys, type Range } from './list-keys.js';

const everything: Range = { prefix: '', after: null, limit: Infinity };
const key = fc.constantFrom('a', 'a/b', 'ab', 'b', 'b/', 'ü', '\u{1F600}');

function keysOf(keys: Iterable<string>, range: Partial<Range>, value = '', maxBytes = Infinity) {
  const page = listKeys(storeWith(keys, value).keys, { ...everything, ...range }, maxBytes);
  return page.items.map((item) => item.key);
}

test.prop([fc.uniqueArray(key), key, fc.integer({ min: 1, max: 3 })])(
  'the pages have each key with the prefix once',
  (keys, prefix, limit) => {
    const { keys: stored } = storeWith(keys);
    const paged: string[] = [];
    for (let after: string | null = null; ;) {
      const page = listKeys(stored, { prefix, after, limit });
      paged.push(...page.items.map((item) => item.key));
      if (!page.more) break;
      after = page.items.at(-1)!.key;
    }
    expect(paged).toEqual([...stored.keys()].filter((key) => key.startsWith(prefix)));
  },
);

it('a page starts after the key `after`, even if that was removed, and not before the prefix', () => {
  const keys = ['a1', 'a3', 'b1'];
  expect(keysOf(keys, { after: 'a2' })).toEqual(['a3', 'b1']);
  expect(keysOf(keys, { prefix: 'b', after: 'a1' })).toEqual(['b1']);
});

it('a page ends before its values exceed the limit, but has at least one', () => {
  const keys = ['a', 'b', 'c'];
  expect(listKeys(storeWith(keys, '12345').keys, everything, 10)).toMatchObject({ more: true });
  expect(keysOf(keys, {}, '12345', 10)).toEqual(['a', 'b']);
  expect(keysOf(keys, {}, '12345', 1)).toEqual(['a']);
});

it('a listing visits only the keys of the page and the next one', () => {
  const { keys, visits } = withVisitCount(
    storeWith(Array.from({ length: 500 }, (_, i) => `key-${i}`)).keys,
  );
  const page = listKeys(keys, { prefix: '', after: 'key-3', limit: 20 });
  expect(page.items).toHaveLength(20);
  // The key `after` itself is visited, too.
  expect(visits()).toBe(22);
});
