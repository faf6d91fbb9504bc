import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { LeaseClock } from './lease-clock.js';

describe('LeaseClock', () => {
  test('the lease clock advances with the monotonic clock', () => {
    const clock = new LeaseClock(1000, 5);
    clock.advance(5, 80);
    clock.advance(9, 84);
    expect(clock.time).toBe(1004);
  });

  test('the lease clock advances with the wall clock while the machine is suspended', () => {
    const clock = new LeaseClock(1000, 5);
    clock.advance(5, 80);
    clock.advance(6, 9080);
    expect(clock.time).toBe(10_000);
  });

  const readings = fc.array(fc.tuple(fc.nat({ max: 100 }), fc.integer({ min: -100, max: 100 })));

  test.prop([readings])(
    'the lease clock is never slower than the other two, even if the wall clock is changed',
    (all) => {
      const clock = new LeaseClock(0, 0);
      let [now, wall] = [0, 0];
      clock.advance(now, wall);
      for (const [passed, set] of all) {
        const before = { now, wall, time: clock.time };
        now += passed;
        wall += passed + set;
        clock.advance(now, wall);
        expect(clock.time - before.time).toBeGreaterThanOrEqual(now - before.now);
        expect(clock.time - before.time).toBeGreaterThanOrEqual(wall - before.wall);
      }
    },
  );
});
