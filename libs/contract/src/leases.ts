import { z } from 'zod';
import { Written } from './kv.js';
import { Counter, maxCounter } from './numbers.js';
import { wholeNumber } from './parameters.js';

/** One year. */
export const maxTtlMs = 365 * 24 * 60 * 60 * 1000;
/** A shorter lease could not be renewed across an election. */
export const minLeaseTtlMs = 1000;
export const maxLeases = 100_000;
/** One log entry removes all keys of a lease, and must not block a node for long. */
export const maxLeaseKeys = 1000;
/** The most leases that one request can renew. This many leases can hold all locks of a cluster. */
export const maxRenewals = 100;

/** When a written key ends. Give at most one of the two. */
export const Lifetime = z.object({
  /** The key expires after this many milliseconds. */
  ttlMs: z.int().min(1).max(maxTtlMs).optional(),
  /** Instead of `ttlMs`: attaches the key to the lease with this id. */
  lease: Counter.optional(),
});
export type Lifetime = z.infer<typeof Lifetime>;

/** The lifetime of a key whose value is written. */
export const WrittenLifetime = Lifetime.extend({
  /** A key that exists keeps its TTL or lease. `ttlMs` and `lease` then apply only to a new key. */
  keepTtl: z.boolean().optional(),
});
export type WrittenLifetime = z.infer<typeof WrittenLifetime>;

/** Answer of `POST /leases` and of a renewal. */
export const LeaseGranted = Written.extend({
  /** The lease id. */
  id: Counter,
  /** The lease lasts at least this long from when the request was sent. */
  ttlMs: z.int(),
  /**
   * 0 for a new lease, whose lock releases then report `lastEviction` too. Absent in a renewal, and
   * while the cluster feature `evictions` is disabled.
   */
  lastEviction: z.int().optional(),
});
export type LeaseGranted = z.infer<typeof LeaseGranted>;

/** `POST /leases/renew` */
export const RenewalRequest = z.strictObject({
  /** The ids of the leases to renew. */
  ids: z.array(Counter).min(1).max(maxRenewals),
});
export type RenewalRequest = z.infer<typeof RenewalRequest>;

export const RenewalList = z.object({
  /**
   * The leases that were renewed. The others have ended, or the token's scope does not allow their
   * renewal.
   */
  items: z.array(
    LeaseGranted.omit({ lastEviction: true }).extend({
      /** The numbers of the lease's requests that hold or await a lock, at the renewal or later. */
      requests: z.array(z.int()),
    }),
  ),
  /**
   * Index of the log entry with the current members. While it and the term stay the same, a client
   * need not look for new members.
   */
  configurationIndex: z.int(),
  /** As in the status, but missing if there are none. */
  unreachable: z.array(z.string()).optional(),
});
export type RenewalList = z.infer<typeof RenewalList>;

export const LeaseSummary = z.object({
  /** The lease id. */
  id: Counter,
  /** The TTL that each renewal grants. */
  ttlMs: z.int(),
  /** The time left without a renewal. */
  remainingMs: z.int(),
  /**
   * The name of the access token that requested the lease. Absent if there was no token, or the
   * cluster feature `owners` was disabled.
   */
  owner: z.string().optional(),
});
export type LeaseSummary = z.infer<typeof LeaseSummary>;

/** The numbers of a lease's keys and requests for locks, and up to three of each. */
export const LeaseContents = z.object({
  /** Number of keys that are attached to the lease. */
  keyCount: z.int(),
  /** Up to three of the lease's keys. */
  keys: z.array(z.string()),
  /** Number of the lease's lock requests, held or waiting. */
  lockCount: z.int(),
  /** Up to three of the lease's lock requests. */
  locks: z.array(
    z.object({
      /** The lock name. */
      name: z.string(),
      /** Whether the lease holds the lock. Otherwise the lease waits for it. */
      isHeld: z.boolean(),
      /** The first 80 characters of the request's value, which usually names its client. Empty unless it is text. */
      holder: z.string(),
    }),
  ),
});
export type LeaseContents = z.infer<typeof LeaseContents>;

/** `GET /leases`, oldest first. */
export const LeaseList = z.object({
  /** One page of leases, oldest first. */
  items: z.array(
    LeaseSummary.extend({
      /** Some of the lease's keys and locks. Only present with `contents=true`. */
      contents: LeaseContents.optional(),
    }),
  ),
  /** The value of `after` for the next page; null on the last page. */
  next: Counter.nullable(),
});
export type LeaseList = z.infer<typeof LeaseList>;

/** `GET /leases/{id}` */
export const LeaseDetails = LeaseSummary.extend({
  /** The keys that are attached to the lease. */
  keys: z.array(z.string()),
  /** The names of the locks that the lease holds or waits for. */
  locks: z.array(z.string()),
});
export type LeaseDetails = z.infer<typeof LeaseDetails>;

export const LeasePath = z.object({ id: wholeNumber(1, maxCounter) });
export type LeasePath = z.infer<typeof LeasePath>;
