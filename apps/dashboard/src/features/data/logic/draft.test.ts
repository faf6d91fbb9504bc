import { expect, test } from 'vitest';
import { draftOf, valueOf } from './draft.js';

test.each([
  '{"a":[1.0,12345678901234567890],"a":"x, y: \\u0041"}',
  '{"a": [1, 2], "b": {}}\r\n',
  '{ "a" : 1 }',
  ' [1]',
  '{\r\n\t"a": 1\r\n}',
  '[]\n',
  '"text"',
  'a, b',
])('a draft of %j that is not edited gives the same bytes', (value) => {
  expect(valueOf(draftOf(value), value)).toBe(value);
});

test.each([
  ['{"a":1,"b":1.0}', '{"a":2,"b":1.0}'],
  ['{"a": 1, "b": 1.0}\n', '{"a": 2, "b": 1.0}\n'],
])('%j is edited indented, and saved in its own layout', (value, saved) => {
  const draft = draftOf(value);
  expect(draft).toBe('{\n  "a": 1,\n  "b": 1.0\n}');
  expect(valueOf(draft.replace('1', '2'), value)).toBe(saved);
});

test('a draft that is no longer JSON is saved as it was typed', () => {
  expect(valueOf('two words\n', '{"a":1}')).toBe('two words\n');
});
