import { expect, onTestFinished, test, vi } from 'vitest';
import { servicesSeeing } from '../../../test/services.js';
import { blank, killed, leading, member, process, three } from '../../../test/fixtures.js';
import { now, observed, observedHistory, type Seen } from '../../../test/observed.js';

const actionsOf = (node: string, seen: Record<string, Seen> = {}) =>
  servicesSeeing(observed(seen)).actions.of(node);
const ids = (node: string, seen: Record<string, Seen> = {}) =>
  actionsOf(node, seen).map(({ id }) => id.replace(`:${node}`, ''));
const grade = (id: string, seen: Record<string, Seen> = {}) =>
  servicesSeeing(observed(seen)).actions.find(id)?.confirm?.grade ?? null;

test('a follower can start an election or receive the leadership, the leader cannot', () => {
  expect(ids('n2')).toEqual(expect.arrayContaining(['election', 'transfer', 'snapshot']));
  expect(ids('n1')).not.toContain('election');
  expect(ids('n1')).not.toContain('transfer');
});

test('a learner can be promoted, but cannot start an election', () => {
  const members = [...three, member('n4', 'learner')];
  const seen = { n1: { words: leading('n1', { members }) }, n4: {} };
  expect(ids('n4', seen)).toEqual(expect.arrayContaining(['promote', 'remove']));
  expect(ids('n4', seen)).not.toContain('election');
});

test('a stopped member can be wiped but not forgotten; a stopped non-member can be both', () => {
  const down = { process: process('n3', killed) };
  expect(ids('n3', { n3: down })).toEqual(expect.arrayContaining(['start', 'wipe']));
  expect(ids('n3', { n3: down })).not.toContain('forget');
  const blankDown = { words: blank('n4'), process: process('n4', killed) };
  expect(ids('n4', { n4: blankDown })).toContain('forget');
});

test('a forced election and a change of voters need a confirmation, helpful actions do not', () => {
  expect(grade('election:n2')).toBe('dialog');
  expect(grade('demote:n2')).toBe('dialog');
  expect(grade('snapshot:n2')).toBeNull();
  expect(grade('join:n4', { n4: { words: blank('n4') } })).toBeNull();
});

test('a removal that loses the quorum needs a typed confirmation', () => {
  const down = { process: process('n3', killed) };
  expect(grade('remove:n2', { n3: down })).toBe('typed');
  expect(grade('remove:n3', { n3: down })).toBe('dialog');
});

test.each(['kill:n1', 'stop:n1', 'pause:n1', 'restart:n1', 'kill:n2', 'transfer:n2'])(
  '%s needs no confirmation on a healthy local cluster',
  (id) => {
    expect(servicesSeeing(observed()).actions.find(id)).toMatchObject({ confirm: null });
  },
);

test('a node with a pending command counts as down, so a second kill needs a typed confirmation', () => {
  const { actions, nodeCommands } = servicesSeeing(observed());
  vi.stubGlobal('fetch', () => new Promise(() => undefined));
  onTestFinished(() => void vi.unstubAllGlobals());
  void nodeCommands.perform('n3', 'restart');
  expect(actions.find('kill:n1')?.confirm?.grade).toBe('typed');
  expect(actions.find('transfer:n3')?.confirm).not.toBeNull();
});

test('a kill needs a confirmation while the quorum is lost, and so does a wipe at any time', () => {
  const down = (id: string) => ({ process: process(id, killed) });
  expect(grade('kill:n1', { n2: down('n2'), n3: down('n3') })).toBe('dialog');
  expect(grade('wipe:n3', { n3: down('n3') })).toBe('typed');
});

test('a leadership transfer needs a confirmation on nodes that the supervisor does not run', () => {
  const history = observedHistory();
  const elsewhere = three.map(({ id, url }) => ({ id, url: url! }));
  history.take({ t: now, kind: 'processes', list: { processes: [], elsewhere } });
  const { actions } = servicesSeeing(history.viewAt(now));
  expect(actions.find('transfer:n2')?.confirm?.grade).toBe('dialog');
});
