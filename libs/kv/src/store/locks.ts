import {
  compareKeys,
  type Fence,
  maxLeaseLocks,
  maxLockRequests,
  maxLockWaiters,
} from '@quorate/contract';
import sortedBTree from 'sorted-btree';
import type { StoreChange, EndedLease, Holder } from './changes.js';
import { lockRequestCost } from './costs.js';
import type { CommandOf } from './kv-command.js';
import { type KeyChanged, type LockReleased, type Refusal, refusal } from './kv-result.js';
import type { LeaseRecord } from './store-records.js';
import type { Leases } from './leases.js';
import { bytesOf, toStored } from './stored-bytes.js';

/** Identifies one attempt to get a lock, however often it is sent. */
export interface LockRequest {
  readonly name: string;
  readonly lease: number;
  readonly request: number;
}

type Waiter = Omit<Holder, 'token'>;

/** Immutable, because a snapshot in progress may share it. */
export interface HeldLock {
  readonly holder: Holder;
  readonly waiters: readonly Waiter[];
}

export interface StoreEffects {
  changed(change: StoreChange): void;
  leaseEnded(lease: EndedLease): void;
  /** The request has got the lock, or has ended. */
  decided(request: LockRequest): void;
}

/** The held locks and their queues. The entry that ends a grant also grants the lock to the next waiter. */
export class Locks {
  readonly #byName = new sortedBTree.default<string, HeldLock>(undefined, compareKeys);
  /** The order differs on a node that has loaded a snapshot. */
  readonly #requestsOfLease = new Map<number, LockRequest[]>();
  #requests = 0;
  #bytes = 0;

  constructor(
    private readonly leases: Leases,
    private readonly effects: StoreEffects,
    private readonly refusalOfGrowth: (addedBytes: number) => Refusal | null,
  ) {}

  get size(): number {
    return this.#byName.size;
  }

  /** Holders and waiters together. */
  get requests(): number {
    return this.#requests;
  }

  /** What the requests count towards the quota. */
  get bytes(): number {
    return this.#bytes;
  }

  get(name: string): HeldLock | undefined {
    return this.#byName.get(name);
  }

  from(name: string): Iterable<[string, HeldLock]> {
    return this.#byName.entries(name);
  }

  /** Those that hold a lock or wait for one, in no particular order. */
  requestsOf(lease: number): readonly LockRequest[] {
    return this.#requestsOfLease.get(lease) ?? [];
  }

  namesOf(lease: number): string[] {
    return [...new Set(this.requestsOf(lease).map(({ name }) => name))].sort(compareKeys);
  }

  holds({ lock, token }: Fence): boolean {
    return this.get(lock)?.holder.token === token;
  }

  /** null if the request neither holds the lock nor waits for it. */
  placeOf(request: LockRequest): Holder | 'waiting' | null {
    const lock = this.get(request.name);
    if (lock === undefined) return null;
    if (isSame(lock.holder, request)) return lock.holder;
    return lock.waiters.some((waiter) => isSame(waiter, request)) ? 'waiting' : null;
  }

  acquire(command: CommandOf<'acquire'>, index: number): KeyChanged | Refusal {
    const { name, lease, request } = command;
    const endedRequest = this.leases.alive(lease)?.endedRequest;
    if (endedRequest === undefined) return refusal('lease-not-found', lease);
    if (this.placeOf(command) !== null) return { existed: true };
    if (request !== 0 && request <= endedRequest) return refusal('request-ended', name);
    const refused = this.#refusalOfPlace(command);
    if (refused !== null) {
      // Its client gives up, so a late copy of the request must not get the lock.
      this.leases.endRequest(lease, request);
      return refused;
    }
    const isFree = !this.#byName.has(name);
    this.add(command, index);
    if (isFree) this.#reportHolder(name);
    return { existed: false };
  }

  /** Puts a request at the end of the queue. If the lock is free, the request holds it with this token. */
  add({ name, lease, request, value }: LockRequest & { value: Uint8Array }, token: number): void {
    const waiter = { lease, request, value: toStored(value) };
    const lock = this.get(name);
    this.#byName.set(
      name,
      lock === undefined
        ? { holder: { token, ...waiter }, waiters: [] }
        : { holder: lock.holder, waiters: [...lock.waiters, waiter] },
    );
    this.#requestsOfLease.getOrInsert(lease, []).push({ name, lease, request });
    this.#requests++;
    this.#bytes += lockRequestCost(name, value);
  }

  /** Also ends a request that has not arrived yet. */
  release(request: LockRequest, index: number): LockReleased {
    const existed = this.placeOf(request) !== null;
    this.leases.endRequest(request.lease, request.request);
    if (existed) this.#remove(request.name, (other) => isSame(other, request), index);
    return { existed, ...this.leases.evictionsOf(request.lease) };
  }

  evict({ name, token }: CommandOf<'evict'>, index: number): KeyChanged {
    const holder = this.get(name)?.holder;
    if (holder === undefined || (token ?? holder.token) !== holder.token) return { existed: false };
    this.leases.recordEviction(holder.lease, index);
    this.release({ name, ...holder }, index);
    return { existed: true };
  }

  setValue({ name, token, value }: CommandOf<'set-lock-value'>): KeyChanged | Refusal {
    const lock = this.get(name);
    if (lock?.holder.token !== token) return refusal('lock-lost', name);
    const added = value.length - lock.holder.value.length;
    const refused = this.refusalOfGrowth(added);
    if (refused !== null) return refused;
    this.#bytes += added;
    this.#byName.set(name, { ...lock, holder: { ...lock.holder, value: toStored(value) } });
    this.#reportHolder(name);
    return { existed: true };
  }

  releaseAll(lease: number, index: number): void {
    for (const name of this.namesOf(lease)) {
      this.#remove(name, (request) => request.lease === lease, index);
    }
  }

  /** Takes constant time. Later changes do not alter the result. */
  records(): Iterable<LeaseRecord> {
    return recordsOf(this.#byName.clone().entries());
  }

  #refusalOfPlace({ name, lease, value, waits }: CommandOf<'acquire'>): Refusal | null {
    const lock = this.get(name);
    if (lock !== undefined && !waits) return refusal('lock-held', name);
    if ((lock?.waiters.length ?? 0) >= maxLockWaiters) return refusal('too-many-waiters', name);
    if (this.requestsOf(lease).length >= maxLeaseLocks) {
      return refusal('too-many-lease-locks', lease);
    }
    if (this.#requests >= maxLockRequests) return refusal('too-many-lock-requests');
    return this.refusalOfGrowth(lockRequestCost(name, value));
  }

  #remove(name: string, isEnding: (request: Waiter) => boolean, index: number): void {
    const lock = this.get(name);
    if (lock === undefined) return;
    let holder = isEnding(lock.holder) ? null : lock.holder;
    if (holder === null) this.#forget(name, lock.holder);
    const waiters: Waiter[] = [];
    for (const waiter of lock.waiters) {
      if (isEnding(waiter)) this.#forget(name, waiter);
      else if (holder !== null) waiters.push(waiter);
      else if (this.leases.alive(waiter.lease) === undefined) this.#forget(name, waiter);
      else holder = { token: index, ...waiter };
    }
    if (holder === null) this.#byName.delete(name);
    else this.#byName.set(name, { holder, waiters });
    if (holder === lock.holder) return;
    this.#reportHolder(name);
    if (holder !== null) this.effects.decided({ name, ...holder });
  }

  #forget(name: string, { lease, request, value }: Waiter): void {
    const requests = this.#requestsOfLease.get(lease) ?? [];
    const place = requests.findIndex((other) => other.request === request && other.name === name);
    requests.splice(place, 1);
    if (requests.length === 0) this.#requestsOfLease.delete(lease);
    this.#requests--;
    this.#bytes -= lockRequestCost(name, value);
    this.effects.decided({ name, lease, request });
  }

  #reportHolder(name: string): void {
    this.effects.changed({ type: 'lock', name, holder: this.get(name)?.holder ?? null });
  }
}

function isSame(waiter: Waiter, { lease, request }: LockRequest): boolean {
  return waiter.lease === lease && waiter.request === request;
}

function* recordsOf(locks: Iterable<[string, HeldLock]>): Generator<LeaseRecord> {
  for (const [name, { holder, waiters }] of locks) {
    for (const { lease, request, value } of [holder, ...waiters]) {
      yield { type: 'lock', lease, request, name, token: holder.token, value: bytesOf(value) };
    }
  }
}
