import { Injectable, type OnModuleInit } from '@nestjs/common';
import { lastBackupKey, type PrefixLimit } from '@quorate/contract';
import { NodeMachine } from '@quorate/embed/internals';
import { bytesOf, type KvStateMachine } from '@quorate/kv';
import {
  NodeBudget,
  type Principal,
  storeMetrics,
  visibleLimits,
  WatchService,
} from '@quorate/services';
import { by, counter, gauge, labelled, type Metric } from './exposition.js';
import { type MetricSource, MetricsService } from './metrics.service.js';

/** Adds the metrics of the key-value store and its watches to those of the node. */
@Injectable()
export class StoreMetrics implements MetricSource, OnModuleInit {
  constructor(
    private readonly service: MetricsService,
    private readonly machine: NodeMachine,
    private readonly watches: WatchService,
    private readonly budget: NodeBudget,
  ) {}

  onModuleInit(): void {
    this.service.add(this);
  }

  totals() {
    return { store: storeMetrics(this.machine.store, this.watches.hub, this.budget) };
  }

  /** @param caller a scoped token must not see the prefixes outside its scope */
  metrics(caller: Principal | undefined): Metric[] {
    const { store, ownQuota } = this.machine;
    const watches = this.watches.hub.metrics;
    const { counts, quota } = store;
    const { keysWithTtl, leases, locks } = store.store;
    const limits = visibleLimits(store, caller);
    const byPrefix = (valueOf: (limit: PrefixLimit) => number | null) =>
      limits.flatMap((limit) => {
        const value = valueOf(limit);
        return value === null ? [] : [labelled({ prefix: limit.prefix }, value)];
      });
    return [
      // The store. Its counters include the entries that the node applied again at its start.
      gauge('quorate_keys', 'Keys in the store.', store.size),
      gauge('quorate_keys_with_ttl', 'Keys with their own TTL.', keysWithTtl),
      gauge('quorate_leases', 'Active leases.', leases.size),
      gauge('quorate_locks', 'Locks that are held.', locks.size),
      gauge('quorate_lock_waiters', 'Requests waiting for a lock.', locks.requests - locks.size),
      counter('quorate_transactions_total', 'Transactions in the log.', counts.transactions),
      counter('quorate_expired_keys_total', 'Keys that expired.', counts.expiredKeys),
      counter('quorate_expired_leases_total', 'Leases that expired.', counts.expiredLeases),
      counter('quorate_lock_grants_total', 'Lock acquisitions.', counts.lockGrants),
      gauge('quorate_quota_used_bytes', 'Usage of the storage quota.', quota.usedBytes),
      gauge(
        'quorate_quota_limit_bytes',
        'The storage quota of the cluster; 0 while it has none.',
        quota.limitBytes ?? 0,
      ),
      gauge(
        'quorate_quota_member_bytes',
        'The storage quota that this node can hold.',
        ownQuota.bytes,
      ),
      counter(
        'quorate_quota_refusals_total',
        'Writes rejected by the storage quota.',
        counts.quotaRefusals,
      ),
      gauge(
        'quorate_prefix_used_bytes',
        'Storage quota used by the keys under a prefix that has a limit.',
        byPrefix(({ usedBytes }) => usedBytes),
      ),
      gauge(
        'quorate_prefix_limit_bytes',
        'The storage limit of a key prefix.',
        byPrefix(({ limitBytes }) => limitBytes),
      ),
      counter(
        'quorate_prefix_refusals_total',
        'Writes rejected by a prefix limit.',
        byPrefix(({ prefix }) => store.store.limits.refusalsOf(prefix)),
      ),
      gauge(
        'quorate_last_backup_seconds',
        'Unix time of the last verified and recorded backup, in seconds; 0 for none.',
        lastBackupSeconds(store),
      ),

      // Watches
      gauge('quorate_watch_streams', 'Open watch streams.', watches.streams),
      counter(
        'quorate_watch_starts_total',
        'Opened watch streams. The reason is resumed, or the cause of the reset.',
        by('reason', watches.starts),
      ),
      counter(
        'quorate_watch_endings_total',
        'Watch streams that this node has ended.',
        by('reason', watches.endings),
      ),
      gauge(
        'quorate_watch_history_bytes',
        'Size of the change history retained for watches.',
        watches.historyBytes,
      ),
      gauge(
        'quorate_watch_oldest_index',
        'Lowest index after which a watch can resume here.',
        watches.oldestIndex,
      ),
    ];
  }
}

/** The time is the value of a key, so all nodes know it, also after a restart. */
function lastBackupSeconds({ keys }: KvStateMachine): number {
  const stored = keys.get(lastBackupKey);
  const time = stored === undefined ? 0 : Date.parse(bytesOf(stored.value).toString());
  return Number.isNaN(time) ? 0 : time / 1000;
}
