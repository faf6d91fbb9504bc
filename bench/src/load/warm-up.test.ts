import { expect, test } from 'vitest';
import { warmUp } from './warm-up.js';

test.each([110, 4000, 1e6])(
  'a system with %i calls/s is warmed with 15,000 calls',
  async (rate) => {
    let made = 0;
    await warmUp(({ calls, seconds }) => {
      made += Math.min(calls, rate * seconds);
      return Promise.resolve({ rate });
    });
    expect(made).toBe(15_000);
  },
);

test('a warm-up fails if no call succeeds', async () => {
  await expect(warmUp(() => Promise.resolve({ rate: 0 }))).rejects.toThrow('No call');
});
