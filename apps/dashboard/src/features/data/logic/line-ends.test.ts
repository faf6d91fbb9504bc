import { expect, test } from 'vitest';
import { withLineEndsOf, withLineFeeds } from './line-ends.js';

test.each(['', 'a', '\uFEFFa\r\nb\r\n', 'a\rb', '\r\r\n\n\r', 'a\nb\r\nc\rd'])(
  'the unedited text %j keeps its bytes',
  (text) => expect(withLineEndsOf(text, withLineFeeds(text))).toBe(text),
);

test.each([
  ['a\r\nb\r\n', 'a\nb\nc\n', 'a\r\nb\r\nc\r\n'],
  ['a', 'a\nb', 'a\nb'],
  ['a\nb\r\nc\n', 'a\nB\nc\n', 'a\nB\r\nc\n'],
  ['a\nb\r\nc\n', 'b\nc\n', 'b\r\nc\n'],
  ['a\nb\r\nc\n', 'x\na\nb\ny\nc\n', 'x\na\nb\r\ny\r\nc\n'],
])('%j, edited to %j, is saved as %j', (original, draft, saved) => {
  expect(withLineEndsOf(original, draft)).toBe(saved);
});
