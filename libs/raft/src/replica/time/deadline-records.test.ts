import { expect, it } from 'vitest';
import { DeadlineRecords } from './deadline-records.js';

it('gives up the memory of removed records, also if a few between them stay', () => {
  const records = new DeadlineRecords();
  const kept = new Map<number, string>();
  let highest = 0;
  for (let i = 0; i < 50_000; i++) {
    const address = records.add(`${i}`);
    highest = Math.max(highest, address);
    if (i % 100 === 0) kept.set(address, `${i}`);
    else records.remove(address);
    records.compact((from, to) => {
      kept.set(to, kept.get(from)!);
      kept.delete(from);
    });
  }
  expect(highest).toBeLessThan(20_000);
  expect(Array.from(kept.keys(), (address) => records.nameOf(address))).toEqual([...kept.values()]);
});
