import { afterEach, expect, it, vi } from 'vitest';
import { fc, test } from '../../../../../tools/vitest/properties.js';
import { appliedTo, storeWith, text, withVisitCount } from '../test/machine.js';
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

afterEach(() => void vi.restoreAllMocks());

it('counts the keys with a prefix', async () => {
  const { keys } = storeWith(['a', 'a/1', 'a/2', 'b']);
  expect(await countKeys(keys, '')).toBe(4);
  expect(await countKeys(keys, 'a/')).toBe(2);
  expect(await countKeys(keys, 'c')).toBe(0);
});

it('counts the keys that existed at the start, and lets other work run in between', async () => {
  const machine = storeWith(Array.from({ length: 2000 }, (_, i) => `k/${i}`));
  // Each call reports that the time slice is over.
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 5));
  let writes = 0;
  const write = () => {
    appliedTo(machine, { type: 'set', key: `k/new-${writes++}`, value: text('') }, 1);
    next = setImmediate(write);
  };
  const count = countKeys(machine.keys.clone(), 'k/');
  let next = setImmediate(write);
  expect(await count).toBe(2000);
  clearImmediate(next);
  expect(writes).toBeGreaterThan(1);
});
