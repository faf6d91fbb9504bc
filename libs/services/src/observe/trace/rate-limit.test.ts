import { expect, it } from 'vitest';
import { RateLimit } from './rate-limit.js';

const accepted = (limit: RateLimit, times: readonly number[]) =>
  times.filter((now) => limit.take(now));

it('a rate limit accepts a burst, and then its number of events per second', () => {
  const limit = new RateLimit(10, 3);
  expect(accepted(limit, [0, 0, 0, 0])).toHaveLength(3);
  const everyMs = Array.from({ length: 1000 }, (_, ms) => ms + 1);
  expect(accepted(limit, everyMs)).toHaveLength(10);
});

it('a rate limit accepts only one burst after a long pause', () => {
  const limit = new RateLimit(10, 3);
  expect(accepted(limit, [60_000, 60_000, 60_000, 60_000])).toHaveLength(3);
});
