import { faultTable } from '@quorate/test-kit/fault-table';
import { expect, it } from 'vitest';
import { failureToleranceOf, healthWarnings } from './health.js';

const [healthy] = faultTable[0]!.statuses;

it.each(faultTable)(
  "the leader's own status, from which its metric comes, gives a tolerance of $tolerance with $name",
  ({ statuses: [leader], tolerance }) => {
    expect(failureToleranceOf(leader, [leader]).tolerance).toBe(tolerance);
  },
);

it('a node that is not ready does not count itself', () => {
  const stopping = { ...healthy, unreadiness: 'Stopping.' };
  expect(failureToleranceOf(stopping, [stopping]).tolerance).toBe(0);
});

it('a disk gets a warning below 10 % of free space', () => {
  const warningsAt = (freeBytes: number) =>
    healthWarnings({ ...healthy, disk: { freeBytes, sizeBytes: 100 } });
  expect(warningsAt(10)).toEqual([]);
  expect(warningsAt(7)).toEqual([expect.stringContaining('The disk of n1 has less than 10 %')]);
});
