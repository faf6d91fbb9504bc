import { keyCosts, type Lifetime } from '@quorate/contract';

// What each part of the store counts towards the quota, in bytes. These numbers decide the results of commands, so a
// change needs a new feature.

export const KEY_OVERHEAD = keyCosts.key;
const LEASE_OVERHEAD = 512;
/** The cost of a TTL, or of the binding to a lease. */
const LIFETIME_OVERHEAD = keyCosts.lifetime;
const LOCK_REQUEST_OVERHEAD = 512;
/** Text on the heap takes up to two bytes for each UTF-16 unit. */
const UNIT_BYTES = keyCosts.textUnit;

interface Sized {
  readonly length: number;
}

/** 0 for a key that does not exist. */
export function keyCost(key: string, content: (Lifetime & { value: Sized }) | undefined): number {
  if (content === undefined) return 0;
  const cost = KEY_OVERHEAD + Buffer.byteLength(key) + content.value.length;
  const expires = content.ttlMs !== undefined || content.lease !== undefined;
  return expires ? cost + lifetimeCost(1, key.length) : cost;
}

/** @param keyLength of all these keys together */
export function lifetimeCost(keys: number, keyLength: number): number {
  return LIFETIME_OVERHEAD * keys + UNIT_BYTES * keyLength;
}

export function leaseCost(owner = ''): number {
  return LEASE_OVERHEAD + UNIT_BYTES * owner.length;
}

export function lockRequestCost(name: string, value: Sized): number {
  return LOCK_REQUEST_OVERHEAD + UNIT_BYTES * name.length + value.length;
}
