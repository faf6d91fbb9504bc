import type { NodeStatus } from '@quorate/contract';
import { expect, test } from 'vitest';
import { blank, frame, process, status } from '../../test/fixtures.js';
import { History } from '../history/history.js';
import { LostLinks, ShownClusters } from './cluster-listener.js';

const ids = ['n1', 'n2', 'n3'];
const fresh = (id: string) => status(id, { clusterId: 'fresh' });

/** A page that has shown three nodes. `report` returns whether the page has to start over. */
function openPage() {
  const history = new History();
  const clusters = new ShownClusters(history);
  let t = 0;
  const report = (one: NodeStatus) => {
    history.take({ t: ++t, kind: 'link', node: one.id, link: 'open', problem: null });
    history.take({ t, kind: 'frame', node: one.id, frame: frame(one) });
    return clusters.areReplacedBy(one, t);
  };
  const linkAll = (link: 'open' | 'closed') => {
    for (const node of ids) {
      history.take({ t: ++t, kind: 'link', node, link, problem: null });
    }
  };
  history.take({ t, kind: 'processes', list: { processes: ids.map((id) => process(id)) } });
  for (const id of ids) report(status(id));
  return { report, linkAll };
}

test('the page starts over when the last node of the old cluster has returned in a new cluster', () => {
  const { report, linkAll } = openPage();
  linkAll('closed');
  expect(ids.map(fresh).map(report)).toEqual([false, false, true]);
});

test('the page starts over even if all sockets reopen before the new cluster reports', () => {
  const { report, linkAll } = openPage();
  linkAll('closed');
  linkAll('open');
  expect(ids.map(fresh).map(report)).toEqual([false, false, true]);
});

test('the page keeps its history when all nodes are empty, and when they continue the same data', () => {
  const { report, linkAll } = openPage();
  linkAll('closed');
  const restored = (id: string) =>
    status(id, { clusterId: 'restored', firstClusterId: status(id).clusterId });
  expect([...ids.map(blank), ...ids.map(restored)].some(report)).toBe(false);
});

test('the page keeps its history of two clusters that have run at the same time', () => {
  expect(ids.map(fresh).some(openPage().report)).toBe(false);
});

const event = (seq: number) => ({ seq, at: 0, time: 0, type: 'x', text: '' });

test('after a reconnection, a notice counts the new events and the missing events', () => {
  const lost = new LostLinks();
  lost.add('n1', { run: 'a', seq: 3 });
  const batch = { run: 'a', dropped: 2, events: [event(3), event(6), event(7)] };
  expect(lost.returned('n1', batch)).toEqual({
    kind: 'returned',
    node: 'n1',
    events: 2,
    missing: 2,
  });
  expect(lost.returned('n1', batch)).toBeNull();
});

test('a restarted node gets no notice about a lost connection', () => {
  const lost = new LostLinks();
  lost.add('n1', { run: 'a', seq: 3 });
  expect(lost.returned('n1', { run: 'b', dropped: 0, events: [event(1)] })).toBeNull();
});
