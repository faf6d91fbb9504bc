import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareKeys } from './index.js';

/** Every code point that UTF-8 can encode. `fc.string` would spend seconds on building a table of them. */
const codePoint = fc.oneof(
  fc.integer({ min: 0, max: 0xd7ff }),
  fc.integer({ min: 0xe000, max: 0xffff }),
  fc.integer({ min: 0x1_0000, max: 0x10_ffff }),
);
const key = fc.array(codePoint).map((points) => String.fromCodePoint(...points));

test('keys are ordered by their UTF-8 bytes', async () => {
  const inOrder = fc.property(key, key, (a, b) => {
    expect(Math.sign(compareKeys(a, b))).toBe(Buffer.compare(Buffer.from(a), Buffer.from(b)));
  });
  await fc.assert(inOrder);
});

test('a code point above U+FFFF is ordered after all others', () => {
  expect(compareKeys('\u{1F600}', '\uFF5E')).toBeGreaterThan(0);
});
