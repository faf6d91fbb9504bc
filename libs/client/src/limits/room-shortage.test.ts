import type { PrefixLimitList } from '@quorate/contract';
import { expect, it } from 'vitest';
import { after, FakeCluster, refusal } from '../test/fake-cluster.js';
import { roomShortage } from './room-shortage.js';

type Room = readonly [usedBytes: number, limitBytes: number | null];

function answerOf(store: Room, limits: Record<string, Room> = {}): Response {
  const room = ([usedBytes, limitBytes]: Room) => ({ usedBytes, limitBytes });
  const items = Object.entries(limits).map(
    ([prefix, one]) => ({ prefix, ...room(one), percent: null, source: 'operator' }) as const,
  );
  return Response.json({ items, quota: room(store) } satisfies PrefixLimitList);
}

it.each<[string, Room, Record<string, Room>, unknown]>([
  ['all rooms are two thirds full', [6000, 9000], { 'app/': [600, 900] }, null],
  ['there is no quota', [6000, null], { 'app/': [600, null] }, null],
  ['only a prefix below is full', [0, 9000], { 'app/events/a': [900, 900] }, null],
  ['the store is fuller', [6001, 9000], { 'app/': [0, 900] }, { excessBytes: 1, keepBytes: 450 }],
  ['a prefix above is fuller', [0, 9000], { a: [700, 900] }, { excessBytes: 100, keepBytes: 45 }],
  [
    'the store and the prefix are fuller',
    [8000, 9000],
    { 'app/events/': [700, 900] },
    { excessBytes: 2000, keepBytes: 45 },
  ],
])('reports the shortage of a scoped client when %s', async (_, store, limits, expected) => {
  const cluster = new FakeCluster();
  cluster.answer('GET /limits', answerOf(store, limits));
  const db = cluster.connect().withPrefix('app/');
  expect(await after(100, roomShortage(db, 'events/'))).toEqual(expected);
  expect(cluster.to('GET /limits').map(({ query }) => query)).toEqual(['?prefix=app%2Fevents%2F']);
});

it('rejects if the node refuses the request', async () => {
  const cluster = new FakeCluster();
  cluster.answer('GET /limits', refusal(401, 'unauthorized'));
  const shortage = roomShortage(cluster.connect(), 'events/');
  expect(await after(100, shortage)).toMatchObject({ code: 'unauthorized' });
});
