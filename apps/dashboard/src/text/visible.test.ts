import { expect, test } from 'vitest';
import { oneLine, visible, visibleInQuotes } from './visible.js';

test.each([
  ['db_host ', 'db_host\\u0020'],
  ['  a', '\\u0020\\u0020a'],
  ['a / b :c', 'a\\u0020/\\u0020b\\u0020:c'],
  ['a\u00a0b\u3000', 'a\\u00a0b\\u3000'],
  ['\ufeffa\u200bb\u200d\u00ad', '\\ufeffa\\u200bb\\u200d\\u00ad'],
  ['a\n\u202e', 'a\\u000a\\u202e'],
  ['😀\u200d', '😀\\u200d'],
  ['db\u200chost', 'db\\u200chost'],
  ['ба\u200dза\u3000да', 'ба\\u200dза\\u3000да'],
  ['e\u0323\u200de', 'e\u0323\\u200de'],
  ['山\u200c田\u3000', '山\\u200c田\\u3000'],
  ['ب\u200c\u200cه', 'ب\\u200c\\u200cه'],
  ['a\u{e0061}', 'a\\udb40\\udc61'],
])('what cannot be seen in the name %j is escaped', (name, shown) => {
  expect(visible(name)).toBe(shown);
});

test.each([
  'my files/to do',
  'é猫',
  'نامه\u200cها',
  'ශ්\u200dරී',
  'सुर्\u200dया',
  '佐藤\u3000花子',
  'ユーザー\u3000いちらん',
  '👩🏽\u200d💻',
  '❤\ufe0f\u200d🔥',
  '1\ufe0f\u20e3',
  '🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}',
])('the name %s is shown unchanged', (name) => {
  expect(visible(name)).toBe(name);
});

test('in the description of an entry, only the quoted names are escaped', () => {
  expect(visibleInQuotes("if: 'a ' exists, and ' it's ' does not")).toBe(
    "if: 'a\\u0020' exists, and '\\u0020it's\\u0020' does not",
  );
});

test('the spaces of a value are not escaped', () => {
  expect(oneLine('{"a":\n  1} ')).toBe('{"a": 1} ');
});

test('a name that spells an escape looks different from the name with that character', () => {
  expect(visible('a\\u0020')).not.toBe(visible('a '));
  expect(visible('C:\\users')).toBe('C:\\users');
});
