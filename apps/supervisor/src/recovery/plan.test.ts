import { expect, it } from 'vitest';
import type { Place } from '../data/place.js';
import { type LogReport, planRecovery } from './plan.js';

const portOf = (id: string) => 9000 + Number(id.slice(1));
const voters = (...ids: string[]) =>
  ids.map((id) => ({ id, address: `127.0.0.1:${portOf(id)}`, role: 'voter' as const, url: null }));
const five = voters('n1', 'n2', 'n3', 'n4', 'n5');

function node(id: string, clusterId: string | null, membership?: Place['membership']) {
  const place = { id, httpPort: 1, raftPort: portOf(id), toJoin: false, membership };
  return { id, clusterId, place, removed: membership?.removed ?? false };
}

function log(
  id: string,
  term: number,
  index: number,
  members: LogReport['members'] = five,
): LogReport {
  return { id, clusterId: 'c', members, last: { term, index } };
}

/** n1 to n5, of which only the nodes with these logs have data. */
const nodesWith = (logs: LogReport[]) =>
  five.map(({ id }) => node(id, logs.find((one) => one.id === id)?.clusterId ?? null));

it.each([
  ['the highest term', [log('n1', 2, 90), log('n2', 3, 10)]],
  ['the highest index among equal terms', [log('n1', 3, 9), log('n2', 3, 10)]],
])('chooses the log with %s, and joins all other members', (_, logs) => {
  expect(planRecovery(logs, nodesWith(logs), null)).toEqual({
    survivor: 'n2',
    rejoin: ['n1', 'n3', 'n4', 'n5'],
    learners: [],
  });
});

it("joins a member that the survivor's log lacks, but no removed node and no other node", () => {
  const since = (index: number, removed: boolean) => ({ clusterId: 'c', index, removed });
  const nodes = [
    node('n1', 'c'),
    node('n2', null),
    node('n3', 'c', since(12, true)),
    node('n4', null),
    node('n5', null),
    node('n6', null, since(11, false)),
    node('n7', null, since(4, false)),
    node('n8', null),
  ];
  expect(planRecovery([log('n1', 1, 10)], nodes, null).rejoin).toEqual(['n2', 'n4', 'n5', 'n6']);
});

it('does not recover from a node that has left, even if its log is the newest', () => {
  const logs = [log('n1', 1, 10), log('n2', 1, 11, voters('n1', 'n3', 'n4', 'n5'))];
  expect(planRecovery(logs, nodesWith(logs), null)).toEqual({
    survivor: 'n1',
    rejoin: ['n3', 'n4', 'n5'],
    learners: [],
  });
});

it('recovers if only one half of a joint configuration has lost its majority', () => {
  const logs = [log('n1', 1, 1), log('n2', 1, 1), log('n3', 1, 1)];
  const joint = {
    clusterId: 'c',
    members: five.slice(2),
    outgoing: five.slice(0, 3),
    configurationIndex: 1,
  };
  expect(planRecovery(logs, nodesWith(logs), joint).survivor).toBe('n1');
});

const withLearners = (...ids: string[]) =>
  five.map((one) => (ids.includes(one.id) ? { ...one, role: 'learner' as const } : one));

it('keeps learners as learners, except one that was catching up to become a voter', () => {
  const members = withLearners('n4', 'n5').map((one) => ({ ...one, promote: one.id === 'n4' }));
  const logs = [log('n1', 1, 10, members)];
  expect(planRecovery(logs, nodesWith(logs), null).learners).toEqual(['n5']);
});

it.each([
  [11, ['n3']],
  [9, ['n5']],
])('takes the roles reported at index %i only if no log reaches it', (configurationIndex, ids) => {
  const logs = [log('n1', 1, 10, withLearners('n5'))];
  const members = withLearners('n3');
  const reported = { clusterId: 'c', members, outgoing: null, configurationIndex };
  expect(planRecovery(logs, nodesWith(logs), reported).learners).toEqual(ids);
});

it('keeps a learner that an interrupted recovery has left a voter', () => {
  const logs = [log('n1', 1, 10)];
  const nodes = nodesWith(logs);
  Object.assign(nodes[0]!.place, { toBeLearner: true });
  expect(planRecovery(logs, nodes, null).learners).toEqual(['n1']);
});

it('recovers from a learner only if its log is newer than that of every voter', () => {
  const survivorAt = (index: number) => {
    const logs = [log('n1', 1, index, withLearners('n1')), log('n2', 1, 10, withLearners('n1'))];
    return planRecovery(logs, nodesWith(logs), null).survivor;
  };
  expect([survivorAt(10), survivorAt(11)]).toEqual(['n2', 'n1']);
});

const atOtherPort = five.map((one) => (one.id === 'n5' ? { ...one, address: 'h:1' } : one));

it.each([
  ['A majority of the voters still has', [log('n1', 1, 1), log('n2', 1, 1), log('n3', 1, 1)]],
  ['does not run the member n6', [log('n1', 1, 1, [...five, ...voters('n6')])]],
  ['does not run the member n5', [log('n1', 1, 1, atOtherPort)]],
  ['different clusters', [log('n1', 1, 1), { ...log('n2', 1, 1), clusterId: 'other' }]],
  ['No member has data', []],
])('rejects a recovery with "%s"', (reason, logs) => {
  expect(() => planRecovery(logs, nodesWith(logs), null)).toThrow(reason);
});
