import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { Reads } from './read-index-queue.js';

const ticket = (id: number) => ({ id, from: null });

describe('Reads', () => {
  test('reads that arrive during a round wait for the next one', () => {
    const reads = new Reads();
    reads.add(ticket(1));
    reads.startRound(7, 0);
    reads.add(ticket(2));
    expect(reads.wantsRound(0)).toBe(false);
    expect(reads.finishRound(1)).toEqual({ position: 1, index: 7, tickets: [ticket(1)] });
    expect(reads.wantsRound(0)).toBe(true);
  });

  test('a round is not confirmed by the position of an earlier round', () => {
    const reads = new Reads();
    reads.add(ticket(1));
    reads.startRound(7, 0);
    reads.finishRound(1);
    reads.add(ticket(2));
    reads.startRound(8, 0);
    expect(reads.finishRound(1)).toBeNull();
    expect(reads.finishRound(2)).toMatchObject({ index: 8 });
  });

  test('`takeAll` returns the waiting reads and ends the current round', () => {
    const reads = new Reads();
    reads.add(ticket(1));
    reads.startRound(7, 0);
    reads.add(ticket(2));
    expect(reads.takeAll()).toEqual([ticket(1), ticket(2)]);
    expect([reads.count, reads.wantsRound(0)]).toEqual([0, false]);
    expect(reads.finishRound(99)).toBeNull();
  });

  test('a new round has a higher position, even after an abandoned one', () => {
    const reads = new Reads();
    reads.add(ticket(1));
    reads.startRound(7, 0);
    reads.takeAll();
    reads.add(ticket(2));
    reads.startRound(7, 0);
    expect(reads.position).toBe(2);
  });

  const steps = fc.array(fc.constantFrom('add', 'start', 'confirm', 'confirm an old one'), {
    maxLength: 60,
  });

  test.prop([steps])('each read is answered once, by a round that started after it', (all) => {
    const reads = new Reads();
    const positionAtStart = new Map<number, number>();
    const answered: number[] = [];
    let ids = 0;
    for (const what of [...all, 'start', 'confirm', 'start', 'confirm']) {
      if (what === 'add') {
        reads.add(ticket(++ids));
        positionAtStart.set(ids, reads.position);
      } else if (what === 'start') {
        if (reads.wantsRound(0)) reads.startRound(0, 0);
      } else {
        const confirmed = what === 'confirm' ? reads.position : reads.position - 1;
        const round = reads.finishRound(confirmed);
        for (const { id } of round?.tickets ?? []) {
          answered.push(id);
          expect(round?.position).toBeGreaterThan(positionAtStart.get(id) ?? Infinity);
        }
      }
      expect(reads.count).toBe(ids - answered.length);
    }
    expect(answered).toEqual(Array.from({ length: ids }, (_, i) => i + 1));
  });
});

test('`takeAll` returns nothing if no read waits', () => {
  expect(new Reads().takeAll()).toEqual([]);
});
