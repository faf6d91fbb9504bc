import type { QuotaStatus, Selection } from '@quorate/contract';
import {
  Deadlines,
  type Command,
  type Configuration,
  type LogPlace,
  type Restoration,
  type StateMachine,
} from '@quorate/raft';
import { keyOwnersFeature, listsFeature } from '@quorate/raft/internals';
import type { StoreChange, Holder, StoreWatcher } from './changes.js';
import {
  type ClusterQuota,
  clusterQuotaOf,
  majorityQuotaFeature,
  quotaFeature,
} from './cluster-quota.js';
import { isMet } from './condition.js';
import { leaseCost } from './costs.js';
import { countingDeadline, isLeaseDeadline, ownerOfDeadline } from './deadline-names.js';
import { KeyHistory } from './history/key-history.js';
import {
  coordination,
  decodeCommand,
  keyUpdates,
  limitsFeature,
  otherEncoding,
  ownersFeature,
  type CommandOf,
  type EndingCommand,
  type KvCommand,
} from './kv-command.js';
import { refusal, type KvResult, type LockReleased } from './kv-result.js';
import { encodeSnapshot, SnapshotReader } from './kv-snapshot.js';
import { evictionsFeature, leasesFirstFeature } from './leases.js';
import { optionLimitsOf } from './limits/option-limits.js';
import { LockWaits } from './lock-waits.js';
import { listKeys } from './queries/list-keys.js';
import { Quota, reserveFeature } from './quota.js';
import { effectOf, noEffect, RecentEffects } from './recent-effects.js';
import { Store } from './store.js';
import type { KeysView, StoredKeys } from './stored-keys.js';
import { runAlone, transact } from './transaction.js';
import { Watchers } from './watchers.js';

/** After this many changes, further deadlines wait for the next entry, so that heartbeats are not delayed. */
const MAX_EXPIRY_CHANGES = 1000;

/** The replicated key-value store. Nodes that have applied the same entries have the same state. */
export class KvStateMachine implements StateMachine<KvResult> {
  readonly raftExtensions = this;
  readonly features = [
    coordination,
    quotaFeature,
    reserveFeature,
    evictionsFeature,
    keyUpdates,
    leasesFirstFeature,
    listsFeature,
    ownersFeature,
    keyOwnersFeature,
    majorityQuotaFeature,
    limitsFeature,
  ];
  readonly otherEncoding = otherEncoding;
  readonly deadlines = new Deadlines({
    isUrgent: isLeaseDeadline,
    isOn: () => this.#enabledFeatures.includes(leasesFirstFeature),
  });
  /** A copy would encode every value that a transaction has read, on every node. */
  readonly hasImmutableResults = true;
  readonly hasStableSnapshots = true;
  readonly lockWaits = new LockWaits();
  readonly recentEffects = new RecentEffects();
  readonly history = new KeyHistory();
  /** Since this process started, for metrics. */
  readonly counts = {
    transactions: 0,
    expiredKeys: 0,
    expiredLeases: 0,
    lockGrants: 0,
    quotaRefusals: 0,
  };
  /** As of the last applied configuration. */
  clusterQuota: ClusterQuota = { bytes: Infinity, shortMembers: [] };
  readonly #quota = new Quota();
  #enabledFeatures: readonly string[] = [];
  /** The store into which a snapshot is being loaded. */
  #loading: Store | null = null;
  #store = this.#emptyStore();
  readonly #watchers = new Watchers();
  /** The changes of the entry that is being applied. */
  readonly #changes: StoreChange[] = [];

  get size(): number {
    return this.#store.keys.size;
  }

  get keys(): KeysView & Pick<StoredKeys, 'clone'> {
    return this.#store.keys;
  }

  /** Only for reading. A snapshot replaces it. */
  get store(): Store {
    return this.#store;
  }

  get quota(): QuotaStatus {
    const { limitBytes } = this.#quota;
    return {
      usedBytes: this.#store.usedBytes,
      limitBytes: limitBytes === Infinity ? null : limitBytes,
    };
  }

  /** How many keys of a snapshot have been loaded so far; null if none is being loaded. */
  get loadedKeys(): number | null {
    return this.#loading?.keys.size ?? null;
  }

  /** See `Watchers.add`. */
  watch(watcher: StoreWatcher, selection?: Selection): () => void {
    return this.#watchers.add(watcher, selection);
  }

  holderOf(name: string): Holder | null {
    return this.#store.locks.get(name)?.holder ?? null;
  }

  apply({ index, data, isInList }: Command): KvResult {
    const command = decodeCommand(data);
    this.history.enter(index);
    if (command.type === 'txn') this.counts.transactions++;
    const result = applyCommand(this.#store, command, index);
    if ('quota' in result) this.#countRefusal(result.subject);
    this.recentEffects.add(index, effectOf(command, result));
    if (isInList !== true) this.#report(index);
    return result;
  }

  commandSkipped(index: number, reason: string): void {
    this.recentEffects.add(index, noEffect(reason));
  }

  /** Watchers get all changes of an entry together, because they resume after an index. */
  listApplied(index: number): void {
    this.#report(index);
  }

  expired(names: Iterable<string>, { index }: LogPlace): void {
    this.history.enter(index);
    for (const name of names) {
      if (name === countingDeadline) this.#store.limits.count();
      else this.#expire(ownerOfDeadline(name), index);
      if (this.#changes.length >= MAX_EXPIRY_CHANGES) break;
    }
    this.#report(index);
  }

  /** The old cluster may have ended these leases, and granted their locks to others. */
  clusterReplaced({ index }: LogPlace): void {
    this.history.enter(index);
    const ids = Array.from(this.#store.leases.after(0), ({ id }) => id);
    this.#expireLeases(ids, index);
    this.#report(index);
  }

  configurationApplied(configuration: Configuration): void {
    this.clusterQuota = clusterQuotaOf(configuration);
    this.#quota.limitBytes = this.clusterQuota.bytes;
    this.#enabledFeatures = configuration.features ?? [];
    this.#store.limits.setOptions(optionLimitsOf(configuration, this.clusterQuota.bytes));
  }

  keptResultsCounted(bytes: number): void {
    this.#quota.keptResultBytes = bytes;
  }

  statesCounted(bytes: number): void {
    this.#quota.stateBytes = bytes;
  }

  get maxKeptResultBytes(): number {
    return this.#quota.maxKeptResultBytes;
  }

  resultBytes(result: KvResult): number {
    if ('bytes' in result) return result.bytes;
    return 'refused' in result ? result.subject.length : 0;
  }

  /** @param chunkBytes size at which a chunk ends. Default 512 KiB. */
  snapshot(chunkBytes?: number): Iterable<Uint8Array> {
    return encodeSnapshot(this.#store, chunkBytes);
  }

  restore(): Restoration {
    const store = this.#emptyStore();
    this.#loading = store;
    const reader = new SnapshotReader((record) => store.load(record));
    return {
      write: (chunk) => store.keys.load(reader.read(chunk)),
      finish: () => {
        reader.finish();
        this.#store = store;
        this.#loading = null;
        this.history.clear();
        this.#watchers.replaced();
        this.lockWaits.wakeAll();
      },
    };
  }

  #emptyStore(): Store {
    return new Store(
      this.deadlines,
      {
        changed: (change) => void this.#changes.push(change),
        leaseEnded: (lease) => this.#watchers.leaseEnded(lease),
        decided: (request) => this.lockWaits.wake(request),
      },
      this.#quota,
      this.history,
      (name) => this.#enabledFeatures.includes(name),
    );
  }

  /** @param prefix empty if the whole store is full */
  #countRefusal(prefix: string): void {
    if (prefix === '') this.counts.quotaRefusals++;
    else this.#store.limits.countRefusal(prefix);
  }

  #expire(owner: ReturnType<typeof ownerOfDeadline>, index: number): void {
    if ('key' in owner) this.#store.remove(owner.key, 'expire');
    else this.#expireLeases([owner.lease], index);
  }

  #expireLeases(ids: readonly number[], index: number): void {
    this.counts.expiredLeases += ids.length;
    this.#store.endLeases(ids, 'expire', index);
  }

  #report(index: number): void {
    if (this.#changes.length === 0) return;
    const changes = this.#changes.splice(0);
    for (const change of changes) {
      if (change.type === 'expire') this.counts.expiredKeys++;
      if (change.type === 'lock' && change.holder?.token === index) this.counts.lockGrants++;
    }
    this.#watchers.applied(index, changes);
  }
}

/** Applies the command of the entry at `index`. */
function applyCommand(store: Store, command: KvCommand, index: number): KvResult {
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
    case 'set-limit':
      return store.limits.set(command.prefix, command.size);
    case 'remove-limit':
      return store.limits.remove(command.prefix);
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
