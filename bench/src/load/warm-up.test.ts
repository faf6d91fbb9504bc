import { expect, test } from 'vitest';
import { describeWarmUp, warmUp } from './warm-up.js';

test('a warm-up continues after one slow step, and ends after two steps without a gain', async () => {
  const rates = [200, 600, 590, 700, 770, 780, 760];
  const coming = [...rates, 765];
  const result = await warmUp(() => Promise.resolve({ rate: coming.shift()! }));
  expect(describeWarmUp(result)).toBe(`770/s; steps: ${rates.join(', ')}`);
});

test('a warm-up whose rate keeps rising ends, and says that the rate is not steady', async () => {
  let rate = 1;
  const result = await warmUp(() => Promise.resolve({ rate: (rate *= 2) }));
  expect(describeWarmUp(result)).toContain('STILL RISING');
});
