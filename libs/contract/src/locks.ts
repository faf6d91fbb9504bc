import { z } from 'zod';
import { KeyValue, Removed } from './kv.js';
import { Counter } from './numbers.js';

export const maxLockValueBytes = 4096;
/** The most requests that can wait for one lock. */
export const maxLockWaiters = 1000;
/** Locks that one lease holds or waits for. */
export const maxLeaseLocks = 1000;
/** Holders and waiters of all locks together. */
export const maxLockRequests = 100_000;

/** True while the grant with this token holds the lock. */
export const Fence = z.strictObject({
  /** The name of the lock that `token` must hold. */
  lock: z.string(),
  /** The fencing token that was returned when the lock was acquired. */
  token: Counter,
});
export type Fence = z.infer<typeof Fence>;

/** Response of `POST /locks/{name}`. */
export const LockHolder = z.object({
  /** The lock name. */
  name: z.string(),
  /** The fencing token: the index of the entry that granted the lock. */
  token: Counter,
  /** The id of the lease with which the request ends. */
  lease: Counter,
  /** The request's number within its lease; 0 if it had no number. */
  request: z.int(),
  /** The request's value, which usually names its client, as text or in base64. */
  value: z.string(),
  encoding: KeyValue.shape.encoding,
});
export type LockHolder = z.infer<typeof LockHolder>;

/** Answer of `DELETE /locks/{name}`. */
export const LockReleased = Removed.extend({
  /**
   * Index of the entry in which an operator last took a lock from this lease; 0 for none. If a
   * repeated release returns `existed: false`, you held the lock until your release if this is at
   * most your fencing token. Absent if the lease has ended, and while the cluster feature
   * `evictions` is disabled.
   */
  lastEviction: z.int().optional(),
});
export type LockReleased = z.infer<typeof LockReleased>;

/** A request that holds a lock or waits for it. */
export const LockRequester = LockHolder.omit({ name: true, token: true }).extend({
  /** The name of the access token that requested the lease, if known. */
  owner: z.string().optional(),
});
export type LockRequester = z.infer<typeof LockRequester>;

/** `GET /locks/{name}` */
export const Lock = LockHolder.extend({
  owner: LockRequester.shape.owner,
  /** Number of requests that wait for the lock. */
  waiters: z.int(),
  /** The first five waiters, in the order in which they get the lock. */
  queue: z.array(LockRequester),
});
export type Lock = z.infer<typeof Lock>;

/** `GET /locks`: the held locks, in the order of their names. */
export const LockList = z.object({
  /** One page of the held locks, sorted by name. */
  items: z.array(Lock),
  /** The value of `after` for the next page; null on the last page. */
  next: z.string().nullable(),
});
export type LockList = z.infer<typeof LockList>;
