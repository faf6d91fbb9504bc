import { expect, test } from 'vitest';
import { rootOf } from './root.js';

const limits = { read: ['a/', 'b', 'c/'], write: ['c/own/'] };

test.each([
  ['the prefix of the first readable name', limits, [undefined, 'x', 'big', 'a/1'], 'b'],
  ['the prefix in which the token writes', limits, ['x'], 'c/'],
  ['the first prefix of a reader', { ...limits, write: [] }, [], 'a/'],
  ['the whole store for a token that reads all', { ...limits, read: [''] }, ['a/1'], ''],
  ['the whole store without limits', null, ['a/1'], ''],
])('Data opens at %s', (_what, given, names, root) => {
  expect(rootOf(given, names)).toBe(root);
});
