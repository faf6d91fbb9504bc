import type { NodeProcess, Recovery } from '@quorate/contract';
import { expect, test } from 'vitest';
import { killed, member, process, status, three } from '../../../../test/fixtures.js';
import { now, observedHistory } from '../../../../test/observed.js';
import { Recorded } from '../../../../test/recorded.js';
import { logsOf } from '../../../history/logs/node-log.js';
import { feedOf } from './feed.js';

/** n3 is wiped after 1 ms, and the cluster is recovered from n1 after 3 ms. */
function wipedAndRecovered() {
  const history = observedHistory({ n3: { process: process('n3', killed) } });
  const wiped: NodeProcess = process('n3', { ...killed, clusterId: null, wipedAt: 5 });
  const facts = { survivor: 'n1', keptIn: '/old' };
  const steps: (Recovery | undefined)[] = [
    undefined,
    { step: 'rebuilding', ...facts },
    { step: 'done', ...facts },
    { step: 'done', ...facts },
  ];
  for (const [at, recovery] of steps.entries()) {
    const list = { processes: [process('n1'), process('n2'), wiped], recovery };
    history.take({ t: now + 1 + at, kind: 'processes', list });
  }
  return history;
}

test('a wipe and a recovery get one line each', () => {
  expect(feedOf(wipedAndRecovered(), Infinity).map(({ text }) => text)).toEqual([
    'The cluster was recovered from n1',
    'n3 was wiped',
  ]);
});

test("a recovery reports no removals, and none of a waiting node's advice until the joins end", () => {
  const recorded = new Recorded();
  const listAt = (ms: number, rejoining?: string[]) => {
    const recovery = { step: 'done', survivor: 'n1', keptIn: '/old', rejoining } as const;
    const list = { processes: three.map(({ id }) => process(id)), recovery };
    recorded.history.take({ t: recorded.t(ms), kind: 'processes', list });
  };
  const configuration = { index: 1, members: three, outgoing: null };
  recorded.event('n1', 0, 'configuration-changed', { configuration, committed: true });
  listAt(10, ['n2', 'n3']);
  recorded.event('n2', 20, 'founding-waits', { why: 'other', text: 'empty the volume' });
  listAt(30);
  recorded.event('n3', 40, 'founding-waits', { why: 'other', text: 'still waiting' });
  expect(feedOf(recorded.history, Infinity).map(({ text }) => text)).toEqual([
    'n3: still waiting',
    'The cluster was recovered from n1',
  ]);
});

test('a manual recovery is reported as one, without a demotion or a removal', () => {
  const recorded = new Recorded();
  const configure = (ms: number, index: number, members: typeof three) => {
    const configuration = { index, members, outgoing: null };
    recorded.event('n1', ms, 'configuration-changed', { configuration, committed: true });
  };
  const configuration = { index: 1, members: three, outgoing: null };
  recorded.event('n2', 0, 'configuration-changed', { configuration, committed: true });
  recorded.frame('n1', 5, status('n1', { incarnation: 'v' }));
  recorded.frame('n1', 10, status('n1', { incarnation: 'v', clusterId: 'new' }));
  configure(20, 1001, [member('n1'), member('n2', 'learner')]);
  configure(30, 1002, [member('n1'), member('n2')]);
  expect(feedOf(recorded.history, Infinity).map(({ text }) => text)).toEqual([
    'n2 joined as a voter',
    'The cluster was recovered from n1',
  ]);
});

test('a wiped node has its old log only in the past', () => {
  const history = wipedAndRecovered();
  const withLog = (t: number) => logsOf(history, history.viewAt(t)).map(({ id }) => id);
  expect([withLog(now), withLog(now + 1)]).toEqual([
    ['n1', 'n2', 'n3'],
    ['n1', 'n2'],
  ]);
});

test('a survivor that has yet to start is not said to have lost its data', () => {
  const down = (id: string, clusterId?: string | null) => process(id, { ...killed, clusterId });
  const history = observedHistory(
    Object.fromEntries(['n1', 'n2', 'n3'].map((id) => [id, { process: down(id) }])),
  );
  const processes = [down('n1', 'recovered'), down('n2', null), down('n3', null)];
  history.take({ t: now + 1, kind: 'processes', list: { processes } });
  expect(history.viewAt(now + 1).verdict.headline).toEqual({ kind: 'none-up' });
});
