import { expect, test } from 'vitest';
import { fault, killed, leading, process, status } from '../../../test/fixtures.js';
import { observed } from '../../../test/observed.js';
import { type ClusterView, emptyView, viewOf } from './cluster-view.js';
import { announcements, ChangeTracker } from './announcements.js';
import { announcementText } from '../../text/cluster.js';

const said = (before: ClusterView, after: ClusterView) =>
  announcements(before, after).map(announcementText);

test('without a change, nothing is announced', () => {
  expect(said(observed(), observed())).toEqual([]);
});

test('an exit and its effect on the cluster are announced', () => {
  const after = observed({ n3: { process: process('n3', killed) } });
  expect(said(observed(), after)).toEqual(['n3 is down.', 'At risk: n3 is down.']);
});

test('a new leader is announced when a quorum agrees, not earlier', () => {
  const claim = {
    n1: { process: process('n1', killed) },
    n2: { words: leading('n2', { term: 4 }) },
  };
  const claimed = observed(claim);
  expect(said(observed(), claimed).join(' ')).not.toContain('leads term');
  const n3 = { words: status('n3', { term: 4, leader: leading('n2').leader }) };
  expect(said(claimed, observed({ ...claim, n3 }))).toContain('n2 leads term 4.');
});

test('the begin and the end of faults are announced', () => {
  const cut = observed({ n1: { words: leading('n1', { faults: [fault()] }) } });
  expect(said(observed(), cut)).toContain('1 active fault.');
  expect(said(cut, observed())).toContain('All faults are healed.');
});

test('a time without reports is not announced, but what has changed during it is', () => {
  const tracker = new ChangeTracker();
  expect([emptyView, observed(), emptyView].flatMap((view) => tracker.next(view))).toEqual([]);
  expect(tracker.next(observed({ n3: { process: process('n3', killed) } }))).toMatchObject([
    { kind: 'liveness', node: 'n3' },
    { kind: 'verdict' },
  ]);
});

test('an expired login is announced after the disconnection', () => {
  const closed = { supervisor: 'closed', observations: [], earlier: new Map(), at: 0 } as const;
  expect(said(viewOf(closed), viewOf({ ...closed, supervisorRefusal: 'login' }))).toEqual([
    'Disconnected: a proxy asks for a login.',
  ]);
});
