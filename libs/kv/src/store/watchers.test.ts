import { expect, it } from 'vitest';
import type { StoreChange } from './changes.js';
import { Watchers } from './watchers.js';

it('watchers with the same prefixes share one list, with each selected change once and in order', () => {
  const watchers = new Watchers();
  const lists: (readonly StoreChange[])[] = [];
  const selections = [
    ['b', 'a', 'a2'],
    ['a2', 'a', 'b'],
    ['a', 'c'],
    ['a', 'c'],
    ['b', 'c'],
  ];
  for (const [at, prefix] of selections.entries()) {
    watchers.add(
      { applied: (_, changes) => (lists[at] = changes), replaced: () => undefined },
      { prefix, key: [], lock: [] },
    );
  }
  const changes = ['a1', 'b1', 'c1', 'a2', 'b2'].map((key) => ({ type: 'remove', key }) as const);
  watchers.applied(1, changes);
  expect(lists.map((list) => list.map((change) => 'key' in change && change.key).join())).toEqual([
    'a1,b1,a2,b2',
    'a1,b1,a2,b2',
    'a1,c1,a2',
    'a1,c1,a2',
    'b1,c1,b2',
  ]);
  expect(new Set(lists).size).toBe(3);
});
