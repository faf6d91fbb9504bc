import { expect, test } from 'vitest';
import { appendRequest, command, snapshotRequest } from '../../test/cluster/messages.js';
import { findMalformed, findMalformedSnapshot } from './well-formed.js';

const { snapshot } = snapshotRequest({ term: 1 });

test.each([
  ['has entry 3 in place of entry 2', command(3, 1)],
  ['has entry 2 with term 0 after an entry of term 1', command(2, 0)],
  ['has an entry of term 2 in term 1', command(2, 2)],
  [
    'has an unreadable configuration at entry 2',
    { ...command(2, 1), type: 'configuration' as const },
  ],
])('an append request is malformed if it %s', (reason, entry) => {
  expect(findMalformed(appendRequest({ term: 1, entries: [entry] }))).toBe(reason);
});

test.each([
  ['has a snapshot without entries', { snapshot: { ...snapshot, index: 0 } }],
  ['has a snapshot of term 2 in term 1', { snapshot: { ...snapshot, term: 2 } }],
  [
    'has a snapshot at index 3 with the later configuration 4',
    { snapshot: { ...snapshot, configuration: { ...snapshot.configuration, index: 4 } } },
  ],
  ['has 0 bytes at offset 0 of a snapshot with 9 bytes', { data: new Uint8Array() }],
])('a snapshot request is malformed if it %s', (reason, fields) => {
  expect(findMalformedSnapshot(snapshotRequest({ term: 1, ...fields }))).toBe(reason);
});

test('a snapshot may end with the first entry, which is its configuration', () => {
  expect(
    findMalformedSnapshot(snapshotRequest({ term: 1, snapshot: { ...snapshot, index: 1 } })),
  ).toBeNull();
});
