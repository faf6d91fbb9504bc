import { compareKeys } from '@quorate/contract';
import { expect } from 'vitest';
import { fc, test } from '../../../../../tools/vitest/properties.js';
import { endOfPrefix } from './end-of-prefix.js';

const keys = fc.string({ unit: 'binary' });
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
