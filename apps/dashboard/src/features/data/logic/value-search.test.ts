import type { KeyValue } from '@quorate/contract';
import { expect, test } from 'vitest';
import { searchValues } from './value-search.js';

function hitIn(value: string, text: string, encoding: KeyValue['encoding'] = 'utf8') {
  const entry = { key: 'Name', value, encoding, index: 1, createdIndex: 1, version: 1 };
  return searchValues([entry], text).items[0];
}

test('names and text values match in any case', () => {
  expect(hitIn('é', 'nAME')).toEqual({ key: 'Name', bytes: 2, index: 1 });
  expect(hitIn('İİ\nÉté!', 'éTÉ')?.excerpt).toEqual({ before: 'İİ ', match: 'Été', after: '!' });
});

test('a binary value matches only by its name', () => {
  expect(hitIn('/wAA', 'wAA', 'base64')).toBeUndefined();
  expect(hitIn('/wAA', 'name', 'base64')).toMatchObject({ bytes: 3 });
});

test.each(['.', 'a*', '[a-b]', '(', '\\w', '^a|b$', 'a{1}', 'a+?/'])(
  'the text %s is no pattern',
  (text) => {
    expect(hitIn('ab', text)).toBeUndefined();
    expect(hitIn(`x${text}x`, text)?.excerpt?.match).toBe(text);
  },
);

test('only whole characters around the match are kept', () => {
  const hay = '😀'.repeat(1_000);
  expect(hitIn(`${hay} needle ${hay}`, 'needle')?.excerpt).toEqual({
    before: '…😀😀😀 ',
    match: 'needle',
    after: ` ${'😀'.repeat(26)}…`,
  });
});

test.each([
  ['{"role":"admin"}', '"role":"admin"'],
  ['{"role":"admin"}', '"role": "admin"'],
  ['{"role":"admin"}', '  "role": "admin"'],
  ['{"role" : "admin"}', '"role": "admin"'],
  ['{"a":[1,"x,  y"]}', '{   "a": [     1,     "x,  y"   ] }'],
  ['{"name":"佐藤\u3000花子  様"}', '"name": "佐藤\u3000花子  様"'],
  ['one\n\ttwo', 'one two'],
])('the value %j is found as it is stored or shown: %s', (value, text) => {
  expect(hitIn(value, text)?.excerpt).toBeDefined();
});

test.each([
  ['a,b', 'a, b'],
  ['{"list":"a,b"}', 'a, b'],
  ['{"list":"a b"}', 'a  b'],
])('the value %j is not found by spaces that the page does not show: %s', (value, text) => {
  expect(hitIn(value, text)).toBeUndefined();
});

test('deeply nested JSON is searched without its indentation', () => {
  expect(hitIn(`${'['.repeat(30_000)}1,2${']'.repeat(30_000)}`, '1, 2')).toBeDefined();
});
