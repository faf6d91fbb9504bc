import { fc, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { isAllowed, parseAllowedPeers } from './allowed-peers.js';

test.each([
  ['n1', 'n1', true],
  ['n1', 'n10', false],
  ['n1', 'an1', false],
  ['n1', 'N1', false],
  ['n*', 'n10', true],
  ['*', 'wiki.example', false],
  ['*.db.example', 'node_a-1.db.example', true],
  ['*.db.example', 'a.b.db.example', false],
  ['*.db.example', 'a.db-example', false],
  ['*.db.example', '*.db.example', false],
])('the pattern %s allows %s: %s', (pattern, id, expected) => {
  expect(isAllowed(id, ['other', pattern])).toBe(expected);
});

test('quotes, spaces and additional separators in a list do not matter', () => {
  expect(parseAllowedPeers(` "n1", 'n2';n3 n4,\r`)).toEqual(['n1', 'n2', 'n3', 'n4']);
});

test.prop([fc.string({ unit: fc.constantFrom(...'n1.,|[](){}+?^$\\#" '.split('')) })])(
  'a list without an asterisk allows no id that it does not name',
  (text) => {
    const list = parseAllowedPeers(`n1,${text}`);
    expect(isAllowed('n2', list)).toBe(false);
  },
);
