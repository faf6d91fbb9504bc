import type { Client, PrefixLimitList } from '@quorate/client';

const usageByClient = new WeakMap<Client, Map<string, number>>();

/**
 * Records the limits that were set below their usage, and returns the highest usage of each by full prefix. The store does not
 * remember this, and evicting events soon hides it. Eviction aims for two thirds of a limit, so an entry lasts until usage is half.
 */
export function trackLoweredLimits(
  db: Client,
  items: PrefixLimitList['items'],
): ReadonlyMap<string, number> {
  const lowered = usageByClient.getOrInsertComputed(db, () => new Map());
  for (const { prefix, usedBytes, limitBytes } of items) {
    if (limitBytes === null) continue;
    const peakBytes = Math.max(usedBytes, lowered.get(prefix) ?? 0);
    if (peakBytes > limitBytes && usedBytes > limitBytes / 2) lowered.set(prefix, peakBytes);
    else lowered.delete(prefix);
  }
  return lowered;
}
