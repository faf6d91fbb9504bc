import { expect, it } from 'vitest';
import { fc, test } from '../../../../../tools/vitest/properties.js';
import { withVisitCount, storeWith } from '../test/machine.js';
import { searchKeys } from './search-keys.js';

const key = fc.string({ unit: fc.constantFrom('a', 'b', '/'), minLength: 1, maxLength: 6 });

test.prop([
  fc.uniqueArray(key, { maxLength: 30 }),
  key,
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
