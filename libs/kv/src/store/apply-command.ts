import { isMet } from './condition.js';
import { leaseCost } from './costs.js';
import type { CommandOf, EndingCommand, KvCommand } from './kv-command.js';
import { type KvResult, type LockReleased, refusal } from './kv-result.js';
import { listKeys } from './queries/list-keys.js';
import type { Store } from './store.js';
import { runAlone, transact } from './transaction.js';

/** Applies the command of the entry at `index`. */
export function applyCommand(store: Store, command: KvCommand, index: number): KvResult {
  switch (command.type) {
    case 'set':
      return failedGuard(store, command) ?? set(store, command, index);
    case 'touch':
      return failedGuard(store, command) ?? runAlone(store, command, index);
    case 'remove':
      return failedGuard(store, command) ?? { existed: store.remove(command.key, 'remove') };
    case 'remove-prefix':
      return failedGuard(store, command) ?? removePrefix(store, command);
    case 'txn':
      return transact(store, command, index);
    case 'grant-lease': {
      const { ttlMs, owner } = command;
      return (
        store.refusalOfCoordination(leaseCost(owner)) ?? store.leases.grant(index, ttlMs, owner)
      );
    }
    case 'renew-lease':
      return store.leases.renew(command.lease);
    case 'acquire':
      return store.locks.acquire(command, index);
    case 'revoke-lease':
    case 'release':
    case 'evict': {
      const owner = store.ownerEndedBy(command);
      const result = end(store, command, index);
      return owner === undefined ? result : { owner, ...result };
    }
    case 'set-lock-value':
      return store.locks.setValue(command);
  }
}

function end(store: Store, command: EndingCommand, index: number): LockReleased {
  if (command.type === 'release') return store.locks.release(command, index);
  if (command.type === 'evict') return store.locks.evict(command, index);
  const existed = store.leases.alive(command.lease) !== undefined;
  store.endLeases([command.lease], 'remove', index);
  return { existed };
}

function failedGuard(
  { keys, locks }: Store,
  command: CommandOf<'set' | 'touch' | 'remove' | 'remove-prefix'>,
): KvResult | null {
  const { fence } = command;
  if (fence !== undefined && !locks.holds(fence)) return refusal('lock-lost', fence.lock);
  if (command.type === 'remove-prefix' || command.condition === undefined) return null;
  const found = keys.get(command.key)?.index ?? null;
  return isMet(command.condition, found) ? null : { found };
}

function set(store: Store, command: CommandOf<'set'>, index: number): KvResult {
  if (command.keepTtl === true) return runAlone(store, command, index);
  const { key, value, lease } = command;
  if (lease !== undefined) {
    const refused = store.leases.refusalOfKeys(lease, store.leases.leaseOf(key) === lease ? 0 : 1);
    if (refused !== null) return refused;
  }
  return store.refusalOfSet(command) ?? { existed: store.set(key, value, command, index) };
}

function removePrefix(store: Store, { prefix, limit }: CommandOf<'remove-prefix'>): KvResult {
  const { items, more } = listKeys(store.keys, { prefix, after: null, limit }, Infinity);
  for (const { key } of items) store.remove(key, 'remove');
  return { removed: items.length, more };
}
