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
  ttlMs: z.int().min(1).max(maxTtlMs).optional(),
  lease: Counter.optional(),
});
export type Lifetime = z.infer<typeof Lifetime>;

/** The lifetime of a key whose value is written. */
export const WrittenLifetime = Lifetime.extend({
  /** A key that exists keeps its TTL or lease. `ttlMs` and `lease` then apply only to a new key. */
  keepTtl: z.boolean().optional(),
});
export type WrittenLifetime = z.infer<typeof WrittenLifetime>;

/** Answer of `POST /leases` and of a renewal. The lease lasts at least `ttlMs` from when the request was sent. */
export const LeaseGranted = Written.extend({
  id: Counter,
  ttlMs: z.int(),
  /** 0 for a new lease whose releases will have this field. Absent in a renewal, and while the cluster feature `evictions` is disabled. */
  lastEviction: z.int().optional(),
});
export type LeaseGranted = z.infer<typeof LeaseGranted>;

/** `POST /leases/renew` */
export const RenewalRequest = z.strictObject({ ids: z.array(Counter).min(1).max(maxRenewals) });
export type RenewalRequest = z.infer<typeof RenewalRequest>;

/** The leases that were renewed. The others have ended, or the token's scope does not allow their renewal. */
export const RenewalList = z.object({
  items: z.array(
    LeaseGranted.omit({ lastEviction: true }).extend({
      /** The numbers of its requests that hold a lock or wait for one, at the renewal or later. */
      requests: z.array(z.int()),
    }),
  ),
  /** As in the status. While it and the term stay the same, a client need not look for new members. */
  configurationIndex: z.int(),
});
export type RenewalList = z.infer<typeof RenewalList>;

export const LeaseSummary = z.object({
  id: Counter,
  /** What each renewal grants. */
  ttlMs: z.int(),
  remainingMs: z.int(),
  /** The name of the token that has asked for it. Absent if there was none, or the cluster feature `owners` was disabled. */
  owner: z.string().optional(),
});
export type LeaseSummary = z.infer<typeof LeaseSummary>;

/** The numbers of a lease's keys and requests for locks, and up to three of each. */
export const LeaseContents = z.object({
  keyCount: z.int(),
  keys: z.array(z.string()),
  lockCount: z.int(),
  locks: z.array(
    z.object({
      name: z.string(),
      /** Otherwise the lease waits for it. */
      isHeld: z.boolean(),
      /** The first 80 characters of the request's value, which usually names its client. Empty unless it is text. */
      holder: z.string(),
    }),
  ),
});
export type LeaseContents = z.infer<typeof LeaseContents>;

/** `GET /leases`, oldest first. */
export const LeaseList = z.object({
  items: z.array(LeaseSummary.extend({ contents: LeaseContents.optional() })),
  next: Counter.nullable(),
});
export type LeaseList = z.infer<typeof LeaseList>;

/** `GET /leases/{id}` */
export const LeaseDetails = LeaseSummary.extend({
  keys: z.array(z.string()),
  /** The locks that it holds or waits for. */
  locks: z.array(z.string()),
});
export type LeaseDetails = z.infer<typeof LeaseDetails>;

export const LeasePath = z.object({ id: wholeNumber(1, maxCounter) });
export type LeasePath = z.infer<typeof LeasePath>;
