import { expect, test } from 'vitest';
import { leading, status } from '../../test/fixtures.js';
import { Recorded } from '../../test/recorded.js';
import { isRecorded } from './timeline/failovers.js';
import { leaderPeriodsOf } from './timeline/leader-periods.js';
import { timelineOf } from './timeline/timeline.js';

/** The page sleeps for a minute. After 40 s, n1 ends without a supervisor's report, and n2 is elected. */
function sleptThroughFailover(): Recorded {
  const recorded = new Recorded()
    .event('n2', 40_000, 'election-timeout', { term: 3, lastLeader: 'n1' })
    .event('n2', 40_010, 'role-changed', { role: 'candidate', term: 4 })
    .event('n2', 40_020, 'role-changed', { role: 'leader', term: 4 })
    .frame('n2', 60_000, leading('n2', { term: 4 }))
    .frame('n3', 60_000, status('n3', { term: 4 }));
  const t = recorded.t(60_000);
  recorded.history.take({ t, kind: 'link', node: 'n1', link: 'closed', problem: null });
  return recorded;
}

test('a sleep of the browser is not shown as a time without a leader', () => {
  const { history } = sleptThroughFailover();
  const periods = leaderPeriodsOf(timelineOf(history), history.span!);
  expect(periods.map(({ leader }) => leader)).toEqual(['n1', 'n2']);
});

test('an election during a sleep of the browser has no replay', () => {
  const { history } = sleptThroughFailover();
  expect(timelineOf(history).elections.map((one) => isRecorded(history, one))).toEqual([false]);
});
