import type { Lifetime, QuotaParts } from '@quorate/contract';
import type { Deadlines } from '@quorate/raft';
import { KEY_OVERHEAD, keyCost, lifetimeCost } from './costs.js';
import { keyDeadline } from './deadline-names.js';
import type { CommandOf, EndingCommand } from './kv-command.js';
import type { Refusal } from './kv-result.js';
import type { LeaseRecord } from './lease-records.js';
import { evictionsFeature, Leases } from './leases.js';
import { Locks, type StoreEffects } from './locks.js';
import { type Quota, reserveFeature } from './quota.js';
import type { StoredBytes } from './stored-bytes.js';
import { StoredKeys, type StoredValue } from './stored-keys.js';

/** A value with its lease and the time that it has left, if it expires. */
export type TimedValue = StoredValue & Lifetime;

/** Keys, leases and locks, and the changes that concern more than one of them. */
export class Store {
  readonly keys = new StoredKeys();
  readonly leases: Leases;
  readonly locks: Locks;

  constructor(
    private readonly deadlines: Deadlines,
    private readonly effects: StoreEffects,
    private readonly quota: Quota,
    /** Whether the entries so far have switched a feature on. */
    private readonly hasFeature: (name: string) => boolean,
  ) {
    this.leases = new Leases(deadlines, () => hasFeature(evictionsFeature));
    this.locks = new Locks(this.leases, effects, (added) => this.refusalOfCoordination(added));
  }

  /** What counts towards the quota. */
  get usedBytes(): number {
    const { keys, leases, locks, deadlines, quota } = this;
    // All other deadlines belong to keys. Their names are one letter longer than the key.
    const ttls = deadlines.size - leases.size;
    const ttlBytes = lifetimeCost(ttls, deadlines.nameLength - leases.deadlineNameLength - ttls);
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
    return this.refusalOfGrowth(cost) && this.refusalOfGrowth(cost - keyCost(key, this.get(key)));
  }

  get(key: string): TimedValue | undefined {
    const stored = this.keys.get(key);
    return stored && this.withLifetime(key, stored);
  }

  /** Whether a key has a TTL or a lease. */
  expires(key: string): boolean {
    if (this.deadlines.size === 0) return false;
    return this.deadlines.has(keyDeadline(key)) || this.leases.leaseOf(key) !== undefined;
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
    const stored = this.keys.write(key, value, index);
    const existed = stored.version > 1;
    if (lifetime !== null) {
      if (existed) this.#clearLifetime(key);
      this.#startLifetime(key, lifetime);
    }
    this.effects.changed({ type: 'set', key, stored });
    return existed;
  }

  /** Replaces the TTL or lease of a key that exists. Watchers see no change. The caller has checked the lease. */
  touch(key: string, lifetime: Lifetime): void {
    this.#clearLifetime(key);
    this.#startLifetime(key, lifetime);
  }

  /** Returns whether the key existed. */
  remove(key: string, type: 'remove' | 'expire'): boolean {
    if (!this.keys.delete(key)) return false;
    this.#clearLifetime(key);
    this.effects.changed({ type, key });
    return true;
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
  load(record: LeaseRecord): void {
    if (record.type === 'lease') this.leases.add(record);
    else if (record.type === 'key') this.leases.bind(record.key, record.lease);
    else this.locks.add(record, record.token);
  }

  #startLifetime(key: string, { ttlMs, lease }: Lifetime): void {
    if (lease !== undefined) this.leases.bind(key, lease);
    else if (ttlMs !== undefined) this.deadlines.set(keyDeadline(key), ttlMs);
  }

  #clearLifetime(key: string): void {
    this.leases.unbind(key);
    if (this.deadlines.size > 0) this.deadlines.delete(keyDeadline(key));
  }
}
