import type { QuotaStatus, Selection } from '@quorate/contract';
import {
  type Command,
  type Configuration,
  Deadlines,
  type LogPlace,
  type Restoration,
  type StateMachine,
} from '@quorate/raft';
import { keyOwnersFeature, listsFeature } from '@quorate/raft/internals';
import { applyCommand } from './apply-command.js';
import type { Change, Holder, StoreWatcher } from './changes.js';
import { isLeaseDeadline, ownerOfDeadline } from './deadline-names.js';
import {
  coordination,
  decodeCommand,
  keyUpdates,
  otherEncoding,
  ownersFeature,
} from './kv-command.js';
import type { KvResult } from './kv-result.js';
import { encodeSnapshot, SnapshotReader } from './kv-snapshot.js';
import { evictionsFeature, leasesFirstFeature } from './leases.js';
import { LockWaits } from './lock-waits.js';
import { limitOf, Quota, quotaFeature, reserveFeature } from './quota.js';
import { Store } from './store.js';
import type { KeysView, StoredKeys } from './stored-keys.js';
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
  ];
  readonly otherEncoding = otherEncoding;
  readonly deadlines = new Deadlines({
    isUrgent: isLeaseDeadline,
    isOn: () => this.#enabledFeatures.includes(leasesFirstFeature),
  });
  /** A copy would encode every value that a transaction has read, on every node. */
  readonly hasImmutableResults = true;
  readonly lockWaits = new LockWaits();
  /** Since this process started, for metrics. */
  readonly counts = {
    transactions: 0,
    expiredKeys: 0,
    expiredLeases: 0,
    lockGrants: 0,
    quotaRefusals: 0,
  };
  readonly #quota = new Quota();
  #enabledFeatures: readonly string[] = [];
  /** The store into which a snapshot is being loaded. */
  #loading: Store | null = null;
  #store = this.#emptyStore();
  readonly #watchers = new Watchers();
  /** The changes of the entry that is being applied. */
  readonly #changes: Change[] = [];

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
    if (command.type === 'txn') this.counts.transactions++;
    const result = applyCommand(this.#store, command, index);
    if ('quota' in result) this.counts.quotaRefusals++;
    if (isInList !== true) this.#report(index);
    return result;
  }

  /** Watchers get all changes of an entry together, because they resume after an index. */
  listApplied(index: number): void {
    this.#report(index);
  }

  expired(names: Iterable<string>, { index }: LogPlace): void {
    for (const name of names) {
      const owner = ownerOfDeadline(name);
      if ('key' in owner) this.#store.remove(owner.key, 'expire');
      else this.#expireLeases([owner.lease], index);
      if (this.#changes.length >= MAX_EXPIRY_CHANGES) break;
    }
    this.#report(index);
  }

  /** The old cluster may have ended these leases, and granted their locks to others. */
  clusterReplaced({ index }: LogPlace): void {
    const ids = Array.from(this.#store.leases.after(0), ({ id }) => id);
    this.#expireLeases(ids, index);
    this.#report(index);
  }

  configurationApplied(configuration: Configuration): void {
    this.#quota.limitBytes = limitOf(configuration);
    this.#enabledFeatures = configuration.features ?? [];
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
      write: (chunk) => {
        for (const record of reader.read(chunk)) store.keys.load(record);
      },
      finish: () => {
        reader.finish();
        this.#store = store;
        this.#loading = null;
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
      (name) => this.#enabledFeatures.includes(name),
    );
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
