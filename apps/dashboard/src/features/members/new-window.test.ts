import type { Member } from '@quorate/contract';
import { expect, test } from 'vitest';
import { blank, killed, member, process, three } from '../../../test/fixtures.js';
import { type Listed, observed, type Seen } from '../../../test/observed.js';
import { servicesSeeing } from '../../../test/services.js';

// The page has never heard a node in these tests, as in a window that is opened while all are down.

const down = (id: string, clusterId: string | null | undefined): Seen => ({
  process: process(id, { ...killed, clusterId }),
  words: null,
});
const allDown = { n1: down('n1', 'c1'), n2: down('n2', 'c1'), n3: down('n3', 'c1') };
const listing = (members: Member[]): Listed => ({
  configuration: { clusterId: 'c1', members, outgoing: null, configurationIndex: 5 },
});
const actionsIn = (seen: Record<string, Seen>, listed = listing(three)) =>
  servicesSeeing(observed({ ...allDown, ...seen }, listed)).actions;

test.each<[string, Record<string, Seen>, Listed]>([
  ['a voter', {}, listing(three)],
  ['a learner', {}, listing([member('n1', 'learner'), member('n2'), member('n3')])],
  ['a wiped voter', { n1: down('n1', null) }, listing(three)],
  ['a voter that ran empty', { n1: { ...down('n1', null), words: blank('n1') } }, listing(three)],
  ['a node with data that the last known members lack', {}, listing(three.slice(1))],
  ['a node with data while the members are unknown', {}, {}],
  ['an empty node while the members are unknown', { n1: down('n1', null) }, {}],
])('Delete node is not offered for %s', (_, seen, listed) => {
  expect(actionsIn(seen, listed).find('forget:n1')).toBeNull();
});

test('Delete node is offered for a removed node, and for an empty one that is no member', () => {
  const removed = { process: process('n5', { ...killed, removed: true }), words: null };
  const actions = actionsIn({ n4: down('n4', null), n5: removed });
  for (const id of ['n4', 'n5']) expect(actions.find(`forget:${id}`)?.unavailable).toBeNull();
});

test.each<[string, Record<string, Seen>, RegExp]>([
  ['all others have data', {}, /n2 and n3 keep their data/],
  ['another voter is wiped', { n2: down('n2', null) }, /quorum is lost permanently/],
  ['all others are wiped', { n2: down('n2', null), n3: down('n3', null) }, /has the last copy/],
  [
    'the only other volume cannot be read',
    { n2: down('n2', null), n3: down('n3', undefined) },
    /may have the last copy/,
  ],
])('Wipe needs the typed name, and says what is lost, if %s', (_, seen, forecast) => {
  const { confirm } = actionsIn(seen).find('wipe:n1')!;
  expect(confirm?.grade).toBe('typed');
  expect(confirm?.impact).toMatch(forecast);
});

test('Remove, which can delete data too, is unavailable', () => {
  expect(actionsIn({}).find('remove:n1')?.unavailable).toBe('No member is up.');
});

test('Recover is available only after a majority has lost its data', () => {
  expect(actionsIn({}).find('recover')?.unavailable).toContain('A majority still has its data');
  const lost = { n1: down('n1', null), n2: down('n2', null) };
  expect(actionsIn(lost).find('recover')?.unavailable).toBeNull();
});

test('a member that was started by hand is shown, and prevents Recover', () => {
  const view = observed(allDown, listing([...three, member('guest')]));
  expect(view.nodes.map(({ id }) => id)).toContain('guest');
  expect(servicesSeeing(view).actions.find('recover')?.unavailable).toContain('does not run guest');
});

test('running nodes that have yet to report are connecting, not late', () => {
  const unheard = { n1: { words: null }, n2: { words: null }, n3: { words: null } };
  expect(observed(unheard, listing(three)).verdict.headline.kind).toBe('connecting');
});
