import { maxTtlMs } from '@quorate/contract';

/** The closest TTL that a key can have: a whole number of milliseconds, from 1 to one year. */
export function closestTtl(ms: number): number {
  return Math.min(Math.max(Math.ceil(ms), 1), maxTtlMs);
}
