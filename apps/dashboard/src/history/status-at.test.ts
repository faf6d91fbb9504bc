import { expect, test } from 'vitest';
import { status } from '../../test/fixtures.js';
import { Recorded } from '../../test/recorded.js';
import { statusAt } from './status-at.js';

test('the vote of an earlier term is not shown in a term that only an event has reported', () => {
  const record = new Recorded()
    .frame('n3', 0, status('n3', { votedFor: 'n1' }))
    .event('n3', 5, 'role-changed', { role: 'follower', term: 4 });
  expect(statusAt(record.history, 'n3', record.t(6))).toMatchObject({ term: 4, votedFor: null });
});
