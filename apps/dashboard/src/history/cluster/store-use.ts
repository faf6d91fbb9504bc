import {
  almostFullFrom,
  maxValueBytes,
  type PrefixLimit,
  type QuotaStatus,
} from '@quorate/contract';
import type { NodeView } from './node-view.js';

/**
 * The share of a limit from which it counts as full. A store is never exactly full, because it
 * rejects the first write that does not fit.
 */
const fullFrom = 0.99;

/** How close the store, or a prefix, is to its limit. */
export type StoreUse =
  | { readonly kind: 'almost-full'; readonly percent: number }
  | { readonly kind: 'full'; readonly limitBytes: number; readonly freeBytes: number };

/** The store's quota, as reported by the live member that has applied the most entries. */
export function newestQuota(nodes: readonly NodeView[]): QuotaStatus | undefined {
  const [newest] = nodes
    .filter(({ membership }) => membership === 'voter' || membership === 'learner')
    .flatMap(({ liveness, status }) => (liveness === 'live' && status?.quota ? [status] : []))
    .sort((one, other) => other.appliedIndex - one.appliedIndex);
  return newest?.quota;
}

/**
 * Judges the store's quota, or the limit of a prefix. Returns null if there is enough space, or no
 * limit.
 */
export function storeUse(quota: QuotaStatus | undefined): StoreUse | null {
  const { usedBytes = 0, limitBytes = null } = quota ?? {};
  if (limitBytes === null || usedBytes < almostFullFrom * limitBytes) return null;
  const freeBytes = Math.max(0, limitBytes - usedBytes);
  // The last percent of a large quota may still have space for any value.
  const isFull = usedBytes >= fullFrom * limitBytes && freeBytes < maxValueBytes;
  return isFull
    ? { kind: 'full', limitBytes, freeBytes }
    : { kind: 'almost-full', percent: Math.floor((100 * usedBytes) / limitBytes) };
}

/** The prefixes that have reached their limits. */
export const fullPrefixesOf = (limits: readonly PrefixLimit[]): string[] =>
  limits.filter((limit) => storeUse(limit)?.kind === 'full').map(({ prefix }) => prefix);
