import { compareKeys, maxLeaseKeys, maxLeases } from '@quorate/contract';
import type { Deadlines } from '@quorate/raft';
import sortedBTree from 'sorted-btree';
import { leaseCost, lifetimeCost } from './costs.js';
import { leaseDeadline } from './deadline-names.js';
import { type Evictions, type LeaseExtended, type Refusal, refusal } from './kv-result.js';
import type { LeaseRecord } from './store-records.js';

/** The feature with which a lease records that an operator has taken one of its locks. */
export const evictionsFeature = 'evictions';
/** The feature with which leases end before keys whose TTL has passed, so that no lock waits for those. */
export const leasesFirstFeature = 'leases-first';

export interface Lease {
  readonly id: number;
  readonly ttlMs: number;
  /** The highest number of its requests for locks that has ended. */
  readonly endedRequest: number;
  /** The index of the entry that last took one of its locks away. */
  readonly lastEviction?: number | undefined;
  /** The name of the token that has asked for it. It never changes. */
  readonly owner?: string | undefined;
}

type Owned = readonly [owner: string, id: number];

const compareOwned = (a: Owned, b: Owned) => (a[0] === b[0] ? a[1] - b[1] : a[0] < b[0] ? -1 : 1);

/** The leases, and which keys are bound to them. */
export class Leases {
  readonly #byId = new sortedBTree.default<number, Lease>();
  readonly #owned = new sortedBTree.default<Owned, undefined>(undefined, compareOwned);
  readonly #leaseOfKey = new sortedBTree.default<string, number>();
  /** The reverse of `#leaseOfKey`. The order of a set differs on a node that has loaded a snapshot. */
  readonly #keysOfLease = new Map<number, Set<string>>();
  #ownBytes = 0;
  #keyLength = 0;
  #deadlineNameLength = 0;

  constructor(
    private readonly deadlines: Deadlines,
    private readonly recordsEvictions: () => boolean,
  ) {}

  get size(): number {
    return this.#byId.size;
  }

  /** What the leases and their bindings count towards the quota. */
  get bytes(): number {
    return this.#ownBytes + lifetimeCost(this.#leaseOfKey.size, this.#keyLength);
  }

  /** The same without the bindings. */
  get ownBytes(): number {
    return this.#ownBytes;
  }

  /** The part of `Deadlines.nameLength` that belongs to leases. */
  get deadlineNameLength(): number {
    return this.#deadlineNameLength;
  }

  get(id: number): Lease | undefined {
    return this.#byId.get(id);
  }

  /** A lease whose time has passed is not alive, although the entry that removes it may come later. */
  alive(id: number): Lease | undefined {
    return this.remainingMs(id) === 0 ? undefined : this.#byId.get(id);
  }

  after(id: number): Iterable<Lease> {
    return this.#byId.values(id + 1);
  }

  /** Like `after`, for the leases of one owner. */
  *ownedAfter(owner: string, id: number): Generator<Lease, void, undefined> {
    for (const owned of this.#owned.keys([owner, id + 1])) {
      const lease = this.#byId.get(owned[1]);
      if (lease?.owner !== owner) return;
      yield lease;
    }
  }

  remainingMs(id: number): number {
    return this.deadlines.leftMs(leaseDeadline(id)) ?? 0;
  }

  leaseOf(key: string): number | undefined {
    return this.#leaseOfKey.get(key);
  }

  keysOf(id: number): string[] {
    return [...this.unorderedKeysOf(id)].sort(compareKeys);
  }

  /** The order differs between nodes. */
  unorderedKeysOf(id: number): ReadonlySet<string> {
    return this.#keysOfLease.get(id) ?? new Set();
  }

  /** Why the lease cannot take this many further keys; null if it can. */
  refusalOfKeys(id: number, added: number): Refusal | null {
    if (this.alive(id) === undefined) return refusal('lease-not-found', id);
    const count = (this.#keysOfLease.get(id)?.size ?? 0) + added;
    return count > maxLeaseKeys ? refusal('too-many-lease-keys', id) : null;
  }

  grant(id: number, ttlMs: number, owner?: string): LeaseExtended | Refusal {
    if (this.size >= maxLeases) return refusal('too-many-leases');
    this.add({ id, ttlMs, endedRequest: 0, owner });
    this.deadlines.set(leaseDeadline(id), ttlMs);
    return { id, ttlMs, ...this.evictionsOf(id) };
  }

  add({ id, ttlMs, endedRequest, lastEviction, owner }: Lease): void {
    const isNew = this.#byId.set(id, { id, ttlMs, endedRequest, lastEviction, owner });
    if (!isNew) return;
    if (owner !== undefined) this.#owned.set([owner, id], undefined);
    this.#deadlineNameLength += leaseDeadline(id).length;
    this.#ownBytes += leaseCost(owner);
  }

  renew(id: number): LeaseExtended | Refusal {
    const lease = this.alive(id);
    if (lease === undefined) return refusal('lease-not-found', id);
    this.deadlines.set(leaseDeadline(id), lease.ttlMs);
    return { id, ttlMs: lease.ttlMs };
  }

  endRequest(id: number, request: number): void {
    const lease = this.#byId.get(id);
    if (lease && request > lease.endedRequest) this.add({ ...lease, endedRequest: request });
  }

  recordEviction(id: number, index: number): void {
    const lease = this.#byId.get(id);
    if (lease && this.recordsEvictions()) this.add({ ...lease, lastEviction: index });
  }

  /** A repeated release finds its grant ended. This lets its client tell its own release from an eviction. */
  evictionsOf(id: number): Evictions {
    const lease = this.alive(id);
    return lease && this.recordsEvictions() ? { lastEviction: lease.lastEviction ?? 0 } : {};
  }

  /** Returns whether it existed. The caller removes its keys and its requests for locks. */
  delete(id: number): boolean {
    const lease = this.#byId.get(id);
    if (lease === undefined) return false;
    this.#byId.delete(id);
    if (lease.owner !== undefined) this.#owned.delete([lease.owner, id]);
    this.#deadlineNameLength -= leaseDeadline(id).length;
    this.#ownBytes -= leaseCost(lease.owner);
    this.deadlines.delete(leaseDeadline(id));
    return true;
  }

  bind(key: string, id: number): void {
    if (this.#leaseOfKey.set(key, id)) this.#keyLength += key.length;
    this.#keysOfLease.getOrInsertComputed(id, () => new Set()).add(key);
  }

  /** Returns whether the key was bound. */
  unbind(key: string): boolean {
    const id = this.#leaseOfKey.get(key);
    if (id === undefined) return false;
    this.#leaseOfKey.delete(key);
    this.#keyLength -= key.length;
    const keys = this.#keysOfLease.get(id);
    keys?.delete(key);
    if (keys?.size === 0) this.#keysOfLease.delete(id);
    return true;
  }

  get recordCount(): number {
    return this.#byId.size + this.#leaseOfKey.size;
  }

  /** Takes constant time. Later changes do not alter the result. */
  records(): Iterable<LeaseRecord> {
    return recordsOf(this.#byId.clone().values(), this.#leaseOfKey.clone().entries());
  }
}

function* recordsOf(
  leases: Iterable<Lease>,
  keys: Iterable<[string, number]>,
): Generator<LeaseRecord> {
  for (const lease of leases) yield { type: 'lease', ...lease };
  for (const [key, lease] of keys) yield { type: 'key', lease, key };
}
