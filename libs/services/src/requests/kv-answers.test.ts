import { KeyList } from '@quorate/contract';
import { listKeys } from '@quorate/kv';
import { storeWith } from '@quorate/kv/test/machine';
import { expect, it } from 'vitest';
import { encodeKeyList } from './kv-answers.js';

const everything = { prefix: '', after: null, limit: 100 };

function listed(keys: readonly string[], value: string, maxBytes?: number) {
  const json = encodeKeyList(listKeys(storeWith(keys, value).keys, everything), maxBytes);
  const { items, next } = KeyList.parse(JSON.parse(json.toString()));
  return { keys: items.map(({ key }) => key), next, bytes: json.length };
}

it('a page ends before its JSON exceeds the limit, and `next` names its last key', () => {
  // Each of these characters takes six bytes in JSON.
  const first = listed(['a', 'b', 'c'], '\u0001'.repeat(1000), 13_000);
  expect(first).toMatchObject({ keys: ['a', 'b'], next: 'b' });
  expect(first.bytes).toBeLessThan(13_000);
});

it('a page has at least one value, however large, and the last page has no `next`', () => {
  expect(listed(['a', 'b'], 'x'.repeat(1000), 10)).toMatchObject({ keys: ['a'], next: 'a' });
  expect(listed(['a', 'b'], 'x')).toMatchObject({ keys: ['a', 'b'], next: null });
  expect(listed([], '')).toMatchObject({ keys: [], next: null });
});
