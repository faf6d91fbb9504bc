import { expect, it } from 'vitest';
import { DeadlineRecords } from './deadline-records.js';
import { NameIndex } from './deadline-table.js';

it.each(['abc', 'bca', 'cab'])(
  'tells names with one hash apart while they are removed in the order %s',
  (order) => {
    const records = new DeadlineRecords();
    const index = new NameIndex(records, () => 7);
    const names = ['a', 'b', 'c'];
    const addresses = new Map(names.map((name) => [name, records.add(name)]));
    for (const [name, address] of addresses) index.add(name, address);
    for (const removed of order) {
      index.remove(removed, addresses.get(removed)!);
      addresses.delete(removed);
      for (const name of names) expect(index.get(name)).toBe(addresses.get(name));
    }
  },
);
