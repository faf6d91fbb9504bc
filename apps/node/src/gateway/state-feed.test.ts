import type { Role } from '@quorate/contract';
import type { RaftEvent } from '@quorate/raft';
import { expect, it } from 'vitest';
import { StateFeed } from './state-feed.js';

/** The feed of a follower in term 1. The function adds events, and returns what the next update sends. */
function feedOfFollower() {
  const events: RaftEvent[] = [];
  const sent: unknown[] = [];
  const feed = new StateFeed(
    { emit: (_name, ...[message]) => sent.push(Object.values(message as object)[1]) > 0 },
    {
      get lastEventSeq() {
        return events.length;
      },
      eventsAfter: (seq, limit) => ({ events: events.slice(seq).slice(0, limit), dropped: 0 }),
    },
  );
  const update = (role: Role, term: number, added: readonly Partial<RaftEvent>[] = []) => {
    for (const event of added) events.push({ ...event, seq: events.length + 1 } as RaftEvent);
    feed.update({ id: 'n1', role, term, commitIndex: 0 });
    return sent.splice(0);
  };
  update('follower', 1);
  return update;
}

it('a feed sends each term between two updates, even if the role stays the same', () => {
  const sent = feedOfFollower()('follower', 5, [
    { type: 'vote-cast', term: 2, preVote: false, refusal: null },
    { type: 'vote-cast', term: 3, preVote: false, refusal: 'log-behind' },
    { type: 'leader-changed', term: 4 },
  ]);
  expect(sent).toEqual([2, 3, 4, 5]);
});

it('a feed sends no term that was only proposed', () => {
  const sent = feedOfFollower()('follower', 1, [
    { type: 'election-started', term: 2, preVote: true },
    { type: 'vote-cast', term: 3, preVote: true, refusal: null },
    { type: 'vote-cast', term: 4, preVote: false, refusal: 'leader-alive' },
    { type: 'vote-cast', term: 5, preVote: false, refusal: 'not-a-member' },
  ]);
  expect(sent).toEqual([]);
});

it('a feed sends a backlog in order, a few changes at a time', () => {
  const update = feedOfFollower();
  const terms = [2, 3, 4, 5];
  const roles = ['candidate', 'leader'] as const;
  const backlog = terms.flatMap((term) =>
    roles.map((role) => ({ type: 'role-changed' as const, role, term })),
  );
  expect(update('leader', 5, backlog)).toEqual([2, ...roles, 3, ...roles]);
  expect(update('leader', 5)).toEqual([4, ...roles, 5, ...roles]);
  expect(update('leader', 5)).toEqual([]);
});
