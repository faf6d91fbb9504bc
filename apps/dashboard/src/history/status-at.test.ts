import { expect, test } from 'vitest';
import { fault, status } from '../../test/fixtures.js';
import { Recorded } from '../../test/recorded.js';
import { activeFaults } from './faults/active-faults.js';
import { statusAt } from './status-at.js';

test('the vote of an earlier term is not shown in a term that only an event has reported', () => {
  const record = new Recorded()
    .frame('n3', 0, status('n3', { votedFor: 'n1' }))
    .event('n3', 5, 'role-changed', { role: 'follower', term: 4 });
  expect(statusAt(record.history, 'n3', record.t(6))).toMatchObject({ term: 4, votedFor: null });
});

test('a granted vote is shown with its term before the next status, unlike a pre-vote or a rejection', () => {
  const vote = { candidate: 'n2', term: 4, preVote: false, refusal: null };
  const record = new Recorded()
    .event('n3', 1, 'vote-cast', { ...vote, preVote: true })
    .event('n3', 2, 'vote-cast', { ...vote, refusal: 'has-leader' })
    .event('n3', 5, 'vote-cast', vote);
  const at = (ms: number) => statusAt(record.history, 'n3', record.t(ms));
  expect(at(4)).toMatchObject({ term: 3, votedFor: 'n1' });
  expect(at(5)).toMatchObject({ term: 4, votedFor: 'n2' });
});

test('a fault is shown from its injection until it is healed, also between two statuses', () => {
  const cut = fault({ ttlMs: 500 });
  const record = new Recorded()
    .event('n1', 0, 'fault-injected', cut)
    .event('n1', 200, 'fault-healed', { ...cut, why: 'healed' });
  const leftAt = (ms: number) =>
    activeFaults(record.history.viewAt(record.t(ms))).map(({ leftMs }) => leftMs);
  expect([-1, 100, 200].map(leftAt)).toEqual([[], [400], []]);
});

test('a former leader gets no commit index from a later term, even if the events of that term are dated too late', () => {
  const later = { term: 4, lastTerm: 4, lastIndex: 11, commitIndex: 11 };
  const record = new Recorded()
    .event('n3', -500, 'leader-changed', { leader: 'n1', term: 3 })
    .frame('n3', 0, status('n3', later))
    .event('n3', 5_000, 'leader-changed', { leader: 'n2', term: 4 });
  expect(statusAt(record.history, 'n1', record.t(1))).toMatchObject({
    commitIndex: 10,
    lastIndex: 10,
  });
});
