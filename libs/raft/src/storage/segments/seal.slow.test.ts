import { runs } from '@quorate/test-kit/properties';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isSealed, reseal, seal, tableEnd, unseal } from './seal.js';
import { sectorBytes } from './sectors.js';

const table = 28;

/** Frames with a seal table that ends in the first sector, or in a later one. */
const frame = fc.tuple(fc.integer({ min: 1, max: 700 }), fc.nat(255)).map(([sectors, seed]) => {
  const bytes = Buffer.alloc(sectors * sectorBytes);
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = (at * 31 + (at >> 8) + seed) % 251;
  return bytes;
});

test('each sector of a sealed frame has a seal, and unseal restores the content', async () => {
  await fc.assert(
    fc.property(frame, (frame) => {
      const original = Buffer.from(frame);
      seal(frame, table, 9);
      for (let at = 0; at < frame.length; at += sectorBytes) {
        expect(isSealed(frame, at, 9)).toBe(true);
        expect(isSealed(frame, at, 10)).toBe(false);
      }
      unseal(frame, table);
      const content = tableEnd(table, frame.length);
      expect(frame.subarray(0, table).equals(original.subarray(0, table))).toBe(true);
      expect(frame.subarray(content).equals(original.subarray(content))).toBe(true);
    }),
    { numRuns: runs(25) },
  );
});

test('reseal restores the bytes that unseal has changed, even if the seals were wrong', async () => {
  await fc.assert(
    fc.property(frame, (frame) => {
      const found = Buffer.from(frame);
      unseal(frame, table);
      reseal(frame, table);
      expect(frame.equals(found)).toBe(true);
    }),
  );
});
