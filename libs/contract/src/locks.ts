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
export const Fence = z.strictObject({ lock: z.string(), token: Counter });
export type Fence = z.infer<typeof Fence>;

/** Response of `POST /locks/{name}`. */
export const LockHolder = z.object({
  name: z.string(),
  /** The fencing token: the index of the entry that granted the lock. */
  token: Counter,
  lease: Counter,
  /** 0 if the request had no number. */
  request: z.int(),
  value: z.string(),
  encoding: KeyValue.shape.encoding,
});
export type LockHolder = z.infer<typeof LockHolder>;

/** Answer of `DELETE /locks/{name}`. */
export const LockReleased = Removed.extend({
  /**
   * The index of the entry that last took a lock from this lease; 0 if none has. Absent if the lease has ended, and
   * while the cluster feature `evictions` is disabled.
   */
  lastEviction: z.int().optional(),
});
export type LockReleased = z.infer<typeof LockReleased>;

/** A request that holds a lock or waits for it. */
export const LockRequester = LockHolder.omit({ name: true, token: true }).extend({
  /** The owner of its lease. */
  owner: z.string().optional(),
});
export type LockRequester = z.infer<typeof LockRequester>;

/** `GET /locks/{name}` */
export const Lock = LockHolder.extend({
  owner: LockRequester.shape.owner,
  waiters: z.int(),
  /** The first five waiters, in the order in which they get the lock. */
  queue: z.array(LockRequester),
});
export type Lock = z.infer<typeof Lock>;

/** `GET /locks`: the held locks, in the order of their names. */
export const LockList = z.object({ items: z.array(Lock), next: z.string().nullable() });
export type LockList = z.infer<typeof LockList>;
