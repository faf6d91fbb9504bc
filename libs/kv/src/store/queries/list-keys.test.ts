import { compareKeys } from '@quorate/contract';
import { fc, test } from '@quorate/test-kit/properties';
import { expect, it } from 'vitest';
import { appliedTo, storeWith, withVisitCount } from '../test/machine.js';
import { countKeys, listKeys, searchKeys, type Range } from './list-keys.js';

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

it.each([false, true])('an empty `after` starts a list whose `reverse` is %s', (reverse) => {
  expect(keysOf(['a', 'b'], { after: '', reverse })).toEqual(reverse ? ['b', 'a'] : ['a', 'b']);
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
  expect(visits()).toBe(21);
});

const searchedKey = fc.string({ unit: fc.constantFrom('a', 'b', '/'), minLength: 1, maxLength: 6 });

test.prop([
  fc.uniqueArray(searchedKey, { maxLength: 30 }),
  searchedKey,
  fc.integer({ min: 1, max: 3 }),
  fc.integer({ min: 1, max: 4 }),
])('the pages have each key that contains the text once', (keys, text, limit, bound) => {
  const { keys: stored } = storeWith(keys);
  const found: string[] = [];
  for (let after: string | null = null; ;) {
    const page = searchKeys(stored, { prefix: 'a', after, limit }, text, bound);
    expect(page.items.length).toBeLessThanOrEqual(Math.min(limit, bound));
    found.push(...page.items.map((item) => item.key));
    after = page.next;
    if (after === null) break;
  }
  const all = [...stored.keys()].filter((key) => key.startsWith('a') && key.includes(text));
  expect(found).toEqual(all);
});

it('a search stops after 10,000 keys, and `next` names the last one', () => {
  const names = Array.from({ length: 11_000 }, (_, i) => `key-${100_000 + i}`);
  const { keys, visits } = withVisitCount(storeWith(names).keys);
  const page = searchKeys(keys, { prefix: '', after: null, limit: 10 }, 'x');
  expect(page).toEqual({ items: [], next: 'key-109999' });
  expect(visits()).toBe(10_001);
});

const letters = ['\0', 'a', 'b', 'ü', '\uffff', '\u{10ffff}'];
const longer = (words: string[]) => [
  '',
  ...words.flatMap((word) => letters.map((one) => word + one)),
];
const wordOf = (maxLength: number) => fc.string({ unit: fc.constantFrom(...letters), maxLength });
// The keys fill many pages of the index, and some pages have lost their first keys.
const large = storeWith(longer(longer(longer(longer([''])))).slice(1));
for (const key of [...large.keys.keys()].filter((key) => /^b|ü$/.test(key))) {
  appliedTo(large, { type: 'remove', key }, 5000);
}

test.prop([wordOf(2), fc.option(wordOf(4)), fc.boolean()])(
  'a list and a count have the keys after `after`, in both directions',
  (prefix, after, reverse) => {
    const order = (a: string, b: string) => (reverse ? compareKeys(b, a) : compareKeys(a, b));
    const expected = [...large.keys.keys()]
      .filter((key) => key.startsWith(prefix) && (!after || order(key, after) > 0))
      .toSorted(order);
    const range = { prefix, after, reverse, limit: Infinity };
    expect(listKeys(large.keys, range).items.map(({ key }) => key)).toEqual(expected);
    expect(countKeys(large.keys, range)).toBe(expected.length);
  },
);
