import { expect, test } from 'vitest';
import { measureCalls, operations } from './load.js';

test.each(operations)(
  '%s that fail or miss their key add nothing to the rate',
  async (operation) => {
    const broken = {
      set: () => Promise.reject(new Error('no leader')),
      get: () => Promise.resolve(null),
    };
    const { rate, errors } = await measureCalls(broken, {
      operation,
      callers: 2,
      seconds: 0.3,
      keys: 1,
    });
    expect(rate).toBe(0);
    expect(errors).toBeGreaterThan(0);
  },
);

test('a load with a number of calls makes that many after the call that connects', async () => {
  let made = 0;
  const client = { set: () => Promise.resolve(made++), get: () => Promise.resolve(null) };
  await measureCalls(client, { operation: 'writes', callers: 3, seconds: 5, calls: 10, keys: 1 });
  expect(made).toBe(11);
});
