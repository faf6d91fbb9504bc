import { fc, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { prettyJson } from './pretty-json.js';
import { formatsOf, hexRow, hexRows } from './value-view.js';

const bytes = (text: string) => new TextEncoder().encode(text);
const prettyOf = (text: string) => {
  const json = prettyJson(text);
  if (!('pretty' in json)) throw new Error(json.problem);
  return json.pretty;
};

test.prop([fc.json(), fc.constantFrom(0, 1, 3)])('JSON stays what it was', (json, space) => {
  const text = JSON.stringify(JSON.parse(json), null, space);
  expect(prettyOf(text)).toBe(JSON.stringify(JSON.parse(json), null, 2));
});

test('formatting JSON keeps large numbers and duplicate keys', () => {
  expect(prettyOf('{"n":12345678901234567890,"n":1.0,"s":"{\\"a\\",: }"}')).toBe(
    '{\n  "n": 12345678901234567890,\n  "n": 1.0,\n  "s": "{\\"a\\",: }"\n}',
  );
});

test('invalid JSON shows the syntax error', () => {
  expect(prettyJson('{"a":')).toHaveProperty('problem');
});

test('a value opens in the most useful view', () => {
  expect(formatsOf(bytes('{"a":1}')).best).toBe('json');
  expect(formatsOf(bytes('17')).best).toBe('text');
  expect(formatsOf(bytes('hello')).best).toBe('text');
  expect(formatsOf(Uint8Array.of(0xff, 0xfe))).toEqual({ text: null, json: null, best: 'hex' });
});

test('a hex dump shows offset, bytes and ASCII text', () => {
  const value = bytes('0123456789abcdefA\n');
  expect(hexRows(value)).toBe(2);
  expect(hexRow(value, 1)).toEqual({ offset: '000010', hex: '41 0a', ascii: 'A·' });
});
