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
