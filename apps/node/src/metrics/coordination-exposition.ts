import type { KvStateMachine } from '@quorate/kv';
import type { Features } from '@quorate/raft';
import { Exposition } from './exposition.js';

/** Transactions, expiry, leases and locks. The counters include the entries that the node applied again at its start. */
export function coordinationExposition(
  { store, deadlines, counts }: KvStateMachine,
  features: Features,
): string {
  const { leases, locks } = store;
  const out = new Exposition();
  out.gauge('quorate_keys_with_ttl', 'Keys with their own TTL.', deadlines.size - leases.size);
  out.gauge('quorate_leases', 'Leases that have not ended.', leases.size);
  out.gauge('quorate_locks', 'Locks that are held.', locks.size);
  out.gauge('quorate_lock_waiters', 'Requests in queues of locks.', locks.requests - locks.size);
  out.counter('quorate_transactions_total', 'Transactions in the log.', counts.transactions);
  out.counter('quorate_expired_keys_total', 'Keys that expired.', counts.expiredKeys);
  out.counter('quorate_expired_leases_total', 'Leases that expired.', counts.expiredLeases);
  out.counter('quorate_lock_grants_total', 'Locks that got a new holder.', counts.lockGrants);
  out.gauge(
    'quorate_features_waiting',
    'Features that are off until all members are upgraded.',
    features.status.waiting.length,
  );
  return out.toString();
}
