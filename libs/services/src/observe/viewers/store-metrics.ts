import type { MetricsSample } from '@quorate/contract';
import type { KvStateMachine } from '@quorate/kv';
import type { Budget } from '../../budget/budget.js';
import type { WatchHub } from '../../watch/watch-hub.js';

/** As in a sample, but the refusals are totals. */
export type StoreMetrics = NonNullable<MetricsSample['store']>;

/** A simulated node has no budget and no watches. */
export function storeMetrics(
  { store, counts }: KvStateMachine,
  watches?: WatchHub,
  budget?: Budget,
): StoreMetrics {
  const { keys, usedBytes, leases, locks } = store;
  return {
    keys: keys.size,
    usedBytes,
    leases: leases.size,
    locks: locks.size,
    lockWaiters: locks.requests - locks.size,
    watches: watches?.metrics.streams ?? 0,
    quotaRefusals: counts.quotaRefusals,
    budgetRefusals: budget?.refusals ?? 0,
  };
}
