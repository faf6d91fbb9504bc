import type { Member } from '@quorate/raft';
import { expect, test } from 'vitest';
import { clusterQuotaOf, heapAttributes, quotaAttributes } from './cluster-quota.js';

function voter(id: string, heap: number | null = null, ...unreachable: string[]): Member {
  const attributes = { ...quotaAttributes(80), ...heapAttributes(heap, unreachable) };
  return { id, address: id, incarnation: id, role: 'voter', promote: false, attributes };
}

const learner = (id: string, heap: number | null): Member => ({
  ...voter(id, heap),
  role: 'learner',
});
const [a, b, c] = [voter('a'), voter('b'), voter('c')];
const features = ['quota', 'majority-quota'];
const quotaOf = (...members: Member[]) => clusterQuotaOf({ members, outgoing: null, features });

test.each<[string, number, Member[]]>([
  ['one short voter of three', 80, [a, b, voter('c', 12)]],
  [
    'one short voter that has died',
    80,
    [voter('a', null, 'c'), voter('b', null, 'c'), voter('c', 12)],
  ],
  ['one short voter that last reached no other', 80, [a, b, voter('c', 12, 'a', 'b')]],
  ['two short voters of five', 80, [a, b, c, voter('d', 12), voter('e', 12)]],
  ['short learners', 80, [a, learner('b', 12), learner('c', 12)]],
  ['lost connections and no short voter', 80, [voter('a', null, 'b'), voter('b', null, 'a')]],
  ['one short voter and one dead voter', 12, [a, voter('b', null, 'a'), voter('c', 12, 'a')]],
  ['one short voter of two', 12, [a, voter('b', 12)]],
  [
    'a short only voter, and learners',
    12,
    [voter('a', 12), learner('b', null), learner('c', null)],
  ],
])('with %s, a quota of 80 bytes allows %i', (_name, bytes, members) => {
  expect(quotaOf(...members).bytes).toBe(bytes);
});

test('two short voters of three set the quota to the larger of their heaps, and are named', () => {
  expect(quotaOf(a, voter('b', 30), voter('c', 12))).toEqual({
    bytes: 30,
    cause: { kind: 'heap', members: ['b', 'c'] },
    shortMembers: ['c'],
  });
});

test('the smallest configured quota holds and is named, also that of a learner', () => {
  const small = { ...learner('d', null), attributes: quotaAttributes(40) };
  expect(quotaOf(a, b, voter('c', 12), small)).toEqual({
    bytes: 40,
    cause: { kind: 'configured', members: ['d'] },
    shortMembers: ['c'],
  });
});

test('during joint consensus, the store must fit both majorities', () => {
  const outgoing = [a, voter('d', 12), voter('e', 12)];
  expect(clusterQuotaOf({ members: [a, b, c], outgoing, features }).bytes).toBe(12);
});

test('beside older members, the quota ignores the measured heaps, as those members do', () => {
  const members = [a, voter('b', 12), voter('c', 12)];
  expect(clusterQuotaOf({ members, outgoing: null, features: ['quota'] }).bytes).toBe(80);
});
