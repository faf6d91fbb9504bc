import type { Lifetime } from './kv-request.js';

/**
 * How far the cluster's deadline may be from the page's estimate, ms. The cluster's time advances
 * in steps, and a key expires up to a second late.
 */
const toleranceMs = 2_000;

/** The page times between which a key expires. Both are Infinity for a key without its own TTL. */
export interface Expiry {
  readonly lease: number | undefined;
  readonly earliest: number;
  readonly latest: number;
}

/** What a key holds, regardless of the entry that wrote it; null if it does not exist. */
export type KeyState = {
  readonly value: string | Uint8Array;
  readonly expiry: Expiry;
} | null;

/** A TTL counts from an unknown time between the request and its response. */
export function expiryOf({ ttlMs, lease }: Lifetime, sentAt: number, answeredAt: number): Expiry {
  // A node also reports the TTL of a key's lease, which each renewal changes.
  const leftMs = lease === undefined ? (ttlMs ?? Infinity) : Infinity;
  return { lease, earliest: sentAt + leftMs, latest: answeredAt + leftMs };
}

/** Whether a key is as expected at a page time. That includes a key that has expired on time. */
export function isAsExpected(expected: KeyState, found: KeyState, at: number): boolean {
  if (expected === null) return found === null;
  const { value, expiry } = expected;
  if (found === null) return expiry.earliest <= at + toleranceMs;
  return isSameExpiry(expiry, found.expiry) && isSameValue(value, found.value);
}

function isSameExpiry(one: Expiry, other: Expiry): boolean {
  return (
    one.lease === other.lease &&
    one.earliest <= other.latest + toleranceMs &&
    other.earliest <= one.latest + toleranceMs
  );
}

export function isSameValue(one: string | Uint8Array, other: string | Uint8Array): boolean {
  const [first, second] = [bytesOf(one), bytesOf(other)];
  return first.length === second.length && first.every((byte, at) => byte === second[at]);
}

export const bytesOf = (value: string | Uint8Array): Uint8Array =>
  typeof value === 'string' ? new TextEncoder().encode(value) : value;
