import type { Lifetime, QuotaParts } from '@quorate/contract';
import type { Deadlines } from '@quorate/raft';
import { KEY_OVERHEAD, keyCost, lifetimeCost } from './costs.js';
import { countingDeadline, keyDeadline } from './deadline-names.js';
import type { KeyHistory } from './history/key-history.js';
import type { CommandOf, EndingCommand } from './kv-command.js';
import type { Refusal } from './kv-result.js';
import { evictionsFeature, Leases } from './leases.js';
import { PrefixLimits } from './limits/prefix-limits.js';
import { Locks, type StoreEffects } from './locks.js';
import { type RecordPlace, sortKeyOf } from './memory/key-record.js';
import { type Quota, reserveFeature } from './quota.js';
import type { StoreRecord } from './store-records.js';
import type { StoredBytes } from './stored-bytes.js';
import { StoredKeys, type StoredValue } from './stored-keys.js';

/** A value with its lease and the time that it has left, if it expires. */
export type TimedValue = StoredValue & Lifetime;

/** How a key is deleted, or the lifetime that a write gives it. */
export type KeyOutcome = 'remove' | 'expire' | Lifetime;

/** Keys, leases, locks and limits, and the changes that concern more than one of them. */
export class Store {
  readonly keys = new StoredKeys();
  readonly leases: Leases;
  readonly locks: Locks;
  readonly limits: PrefixLimits;
  #isInTransaction = false;

  constructor(
    private readonly deadlines: Deadlines,
    private readonly effects: StoreEffects,
    private readonly quota: Quota,
    private readonly history: KeyHistory,
    /** Whether the entries so far have switched a feature on. */
    private readonly hasFeature: (name: string) => boolean,
  ) {
    this.leases = new Leases(deadlines, () => hasFeature(evictionsFeature));
    this.locks = new Locks(this.leases, effects, (added) => this.refusalOfCoordination(added));
    this.limits = new PrefixLimits(deadlines, quota, (first) => this.costs(first));
  }

  /** The number of keys with their own TTL. They have all deadlines except those of the leases and the limits. */
  get keysWithTtl(): number {
    return this.deadlines.size - this.leases.size - Number(this.limits.isCounting);
  }

  /** What counts towards the quota. */
  get usedBytes(): number {
    const { keys, leases, locks, limits, deadlines, quota, keysWithTtl: ttls } = this;
    const otherNames =
      leases.deadlineNameLength + (limits.isCounting ? countingDeadline.length : 0);
    // The name of a key's deadline is one letter longer than the key.
    const ttlBytes = lifetimeCost(ttls, deadlines.nameLength - otherNames - ttls);
    const keyBytes = keys.bytes + KEY_OVERHEAD * keys.size;
    const otherBytes = quota.countedResultBytes + quota.stateBytes;
    return keyBytes + ttlBytes + leases.bytes + locks.bytes + otherBytes;
  }

  get usedParts(): QuotaParts {
    const leases = this.leases.ownBytes;
    const locks = this.locks.bytes;
    const { stateBytes: states, countedResultBytes: results } = this.quota;
    const keys = this.usedBytes - leases - locks - states - results;
    return { keys, leases, locks, states, results };
  }

  /** Each key from `first` on, with what it counts towards the quota. */
  *costs(first: string): Generator<readonly [key: string, bytes: number], void, undefined> {
    for (const [key, bytes] of this.keys.sizes(first)) {
      yield [key, KEY_OVERHEAD + bytes + (this.#expires(key) ? lifetimeCost(1, key.length) : 0)];
    }
  }

  /** null if the store has room. A change that adds nothing is allowed even above the limit. */
  refusalOfGrowth(added: number): Refusal | null {
    const used = this.usedBytes;
    const limit = this.quota.limitBytes;
    if (added <= 0 || used + added <= limit) return null;
    return { refused: 'quota-exceeded', subject: '', quota: { used, limit, added } };
  }

  /** Like `refusalOfGrowth`, for a lease or a lock. They have their reserve even if keys are far above the limit. */
  refusalOfCoordination(added: number): Refusal | null {
    const refused = this.refusalOfGrowth(added);
    if (refused === null || !this.hasFeature(reserveFeature)) return refused;
    const ownBytes = this.leases.ownBytes + this.locks.bytes;
    const reserveUsed = Math.min(ownBytes, this.usedBytes - this.quota.limitBytes);
    return reserveUsed + added <= this.quota.reserveBytes ? null : refused;
  }

  /** Looks up the old value only if the new one would not fit beside it. */
  refusalOfSet(command: CommandOf<'set'>): Refusal | null {
    const { key } = command;
    const cost = keyCost(key, command);
    const refusalOf = (added: number) => this.#refusalOfKey(key, added);
    return refusalOf(cost) && refusalOf(cost - keyCost(key, this.get(key)));
  }

  get(key: string): TimedValue | undefined {
    const stored = this.keys.get(key);
    return stored && this.withLifetime(key, stored);
  }

  withLifetime<Value extends object>(key: string, stored: Value): Value & Lifetime {
    if (this.deadlines.size === 0) return stored;
    const lease = this.leases.leaseOf(key);
    if (lease !== undefined) return { ttlMs: this.leases.remainingMs(lease), lease, ...stored };
    const ttlMs = this.deadlines.leftMs(keyDeadline(key));
    return ttlMs === undefined ? stored : { ttlMs, ...stored };
  }

  /**
   * Returns whether the key existed.
   * @param lifetime replaces the key's TTL and lease; null keeps them. The caller has checked the lease.
   */
  set(key: string, value: StoredBytes, lifetime: Lifetime | null, index: number): boolean {
    const bytesBefore = this.keys.bytes;
    const stored = this.keys.write(key, value, index, (former) =>
      this.#record(key, lifetime ?? {}, former),
    );
    const existed = stored.version > 1;
    let added = this.keys.bytes - bytesBefore + (existed ? 0 : KEY_OVERHEAD);
    if (lifetime !== null) {
      if (existed) added -= this.#clearLifetime(key);
      added += this.#startLifetime(key, lifetime);
    }
    this.limits.changed(key, added);
    this.effects.changed({ type: 'set', key, stored });
    return existed;
  }

  /** Replaces the TTL or lease of a key that exists. Watchers see no change. The caller has checked the lease. */
  touch(key: string, lifetime: Lifetime): void {
    const freed = this.#clearLifetime(key);
    this.limits.changed(key, this.#startLifetime(key, lifetime) - freed);
  }

  /** Returns whether the key existed. */
  remove(key: string, type: 'remove' | 'expire'): boolean {
    this.#record(key, type, this.keys.recordOf(key));
    const bytesBefore = this.keys.bytes;
    if (!this.keys.delete(key)) return false;
    const cleared = this.#clearLifetime(key);
    // A deadline that has passed is already gone.
    const lifetimeBytes = type === 'expire' ? lifetimeCost(1, key.length) : cleared;
    this.limits.changed(key, this.keys.bytes - bytesBefore - KEY_OVERHEAD - lifetimeBytes);
    this.effects.changed({ type, key });
    return true;
  }

  /**
   * Runs the writes of a transaction. The history gets only their outcome for each key, because no
   * client could see the values in between.
   */
  commit(outcomes: ReadonlyMap<string, KeyOutcome>, writes: readonly (() => void)[]): void {
    for (const [key, outcome] of outcomes) this.#record(key, outcome, this.keys.recordOf(key));
    this.#isInTransaction = true;
    for (const write of writes) write();
    this.#isInTransaction = false;
  }

  /** Removes the leases with their keys and their requests for locks. */
  endLeases(ids: readonly number[], type: 'remove' | 'expire', index: number): void {
    // All end first, so that no lock passes from one of them to another.
    const ended = ids.filter((id) => this.leases.delete(id));
    for (const id of ended) {
      const keys = this.leases.keysOf(id);
      const locks = this.locks
        .namesOf(id)
        .filter((name) => this.locks.get(name)?.holder.lease === id);
      this.effects.leaseEnded({ id, hasExpired: type === 'expire', keys, locks });
      for (const key of keys) this.remove(key, type);
      this.locks.releaseAll(id, index);
    }
  }

  /** The owner of the lease, or of the request for a lock, that the command would end now. */
  ownerEndedBy(command: EndingCommand): string | undefined {
    const id =
      command.type === 'evict' ? this.locks.get(command.name)?.holder.lease : command.lease;
    return id === undefined ? undefined : this.leases.get(id)?.owner;
  }

  /** Adds a record of a snapshot. The Raft library restores the deadlines. */
  load(record: StoreRecord): void {
    if (record.type === 'limit') this.limits.load(record);
    else if (record.type === 'lease') this.leases.add(record);
    else if (record.type === 'key') this.leases.bind(record.key, record.lease);
    else this.locks.add(record, record.token);
  }

  /** Names the longest prefix that has no room, or else the store. */
  #refusalOfKey(key: string, added: number): Refusal | null {
    let refused = this.refusalOfGrowth(added);
    for (const limit of this.limits.covering(key)) {
      refused = this.limits.refusalOfGrowth(limit, added) ?? refused;
    }
    return refused;
  }

  /**
   * Adds a change to the history, before the key's lifetime changes. A value with a TTL or a lease is left out: it
   * must neither outlive its end, nor return without one.
   */
  #record(key: string, outcome: KeyOutcome, record: RecordPlace | undefined): void {
    if (this.#isInTransaction) return;
    // A deadline that has passed is already gone.
    const isKept = record !== undefined && outcome !== 'expire' && !this.#expires(key);
    const former = isKept ? record : sortKeyOf(key);
    const write = record === undefined ? 'create' : 'overwrite';
    if (typeof outcome === 'object') this.history.add(write, outcome, former);
    else if (record !== undefined) this.history.add(outcome, {}, former);
  }

  /** Whether a key has a TTL or a lease. A lease that ends loses its deadline before its keys. */
  #expires(key: string): boolean {
    if (this.leases.leaseOf(key) !== undefined) return true;
    return this.deadlines.size > 0 && this.deadlines.has(keyDeadline(key));
  }

  /** Returns what that counts towards the quota. */
  #startLifetime(key: string, { ttlMs, lease }: Lifetime): number {
    if (lease !== undefined) this.leases.bind(key, lease);
    else if (ttlMs === undefined) return 0;
    else this.deadlines.set(keyDeadline(key), ttlMs);
    return lifetimeCost(1, key.length);
  }

  /** Returns what the lifetime has counted towards the quota. */
  #clearLifetime(key: string): number {
    const wasBound = this.leases.unbind(key);
    const hadTtl = this.deadlines.size > 0 && this.deadlines.delete(keyDeadline(key));
    return wasBound || hadTtl ? lifetimeCost(1, key.length) : 0;
  }
}
