import { z } from 'zod';
import { ConditionFailed, FoundValue, KeyValue, Removed, Written } from './kv.js';
import { Lifetime, WrittenLifetime } from './leases.js';
import { Fence } from './locks.js';
import { Counter, maxCounter } from './numbers.js';
import { wholeNumber } from './parameters.js';
import { QuotaExceededBody } from './prefix-limits.js';
import { TxnAnswer, TxnRequest } from './txn.js';

export const maxBatchOperations = 1000;
/** Limits the JSON of a request, and that of the values in an answer. The largest value fits however it is escaped. */
export const maxBatchBytes = 8 * 1024 * 1024;
/** The cluster stores this many results for a session, so a batch can have this many writes in each session. */
export const maxSessionWrites = 128;

/** The times to live that `POST /sessions` takes. The shortest is the default. */
export const minSessionTtlMs = 30_000;
export const maxSessionTtlMs = 60 * 60 * 1000;

/** The entity tags of a condition: the index of the entry that wrote the key, several of them, or `*` for any. */
const Tags = z.union([Counter, z.array(Counter).min(1).max(100), z.literal('*')]);

const onKey = {
  /** The key: 1 to 1024 bytes of UTF-8. */
  key: z.string(),
  /** Like `If-Match`: the key must have this index, or one of these. `*`: it must exist. */
  ifMatch: Tags.optional(),
  /** Like `If-None-Match`: the key must have none of these indexes. `*`: it must not exist. */
  ifNoneMatch: Tags.optional(),
};

const appliedOnce = {
  /** A write that is retried with the same idempotency key is applied once. */
  idempotencyKey: z.string().optional(),
  /**
   * A write is applied once for each sequence number of a session. A batch ends all numbers of the
   * session that are below its lowest one: they are rejected from then on.
   */
  session: z
    .strictObject({
      /** The session id from `POST /sessions`. */
      id: Counter,
      /** The write's number in the session, from 1. A retry has the same number. */
      sequence: Counter,
    })
    .optional(),
};

const onWrite = {
  /** Writes only if this fencing token still holds its lock. */
  fence: Fence.optional(),
  ...appliedOnce,
};

export const BatchOperation = z.discriminatedUnion('type', [
  z.strictObject({
    /** Reads a key. A missing key gives a failure with the status 404. */
    type: z.literal('get'),
    ...onKey,
  }),
  z.strictObject({
    /** Writes a key. */
    type: z.literal('set'),
    ...onKey,
    /** The value, as text or in base64. */
    value: z.string(),
    /** The encoding of `value`. Default `utf8`. */
    encoding: KeyValue.shape.encoding.optional(),
    ...WrittenLifetime.shape,
    ...onWrite,
  }),
  z.strictObject({
    /** Deletes a key. */
    type: z.literal('remove'),
    ...onKey,
    ...onWrite,
  }),
]);
export type BatchOperation = z.infer<typeof BatchOperation>;

export const BatchTouch = z.strictObject({
  /** Gives an existing key a new `ttlMs` or `lease`. Its value, index and version stay. */
  type: z.literal('touch'),
  ...onKey,
  ...Lifetime.shape,
  ...onWrite,
});
export type BatchTouch = z.infer<typeof BatchTouch>;

export const BatchTxn = TxnRequest.extend({
  /** Runs a transaction, like `POST /txn`. */
  type: z.literal('txn'),
  ...appliedOnce,
});
export type BatchTxn = z.infer<typeof BatchTxn>;

/** `POST /batch`. Each operation succeeds or fails by itself. Only the writes of a key are ordered. */
export const BatchRequest = z.strictObject({
  /**
   * Each operation succeeds or fails independently. The writes of one key are applied in their
   * order. If one is rejected with a retryable error, the later writes of its keys get the same
   * code, and have not run. A `get` has no order, but a read-only transaction with a `session`
   * takes its place among the writes.
   */
  operations: z
    .array(z.discriminatedUnion('type', [...BatchOperation.options, BatchTouch, BatchTxn]))
    .max(maxBatchOperations),
});
export type BatchRequest = z.infer<typeof BatchRequest>;

/** An operation that has failed, with the status and the error that it would have got alone. */
export const BatchFailure = z.object({
  /** The HTTP status that the operation would have got as a single request. */
  status: z.number().int(),
  /** Why the operation failed. */
  error: QuotaExceededBody.extend({ index: ConditionFailed.shape.index.optional() }),
});
export type BatchFailure = z.infer<typeof BatchFailure>;

export const BatchResult = z.union([FoundValue, TxnAnswer, Removed, Written, BatchFailure]);
export type BatchResult = z.infer<typeof BatchResult>;

export const BatchAnswer = z.object({
  /** One result for each operation, in the order of the request. */
  results: z.array(BatchResult),
});
export type BatchAnswer = z.infer<typeof BatchAnswer>;

/** Answer of `POST /sessions`. */
export const SessionOpened = z.object({
  /** The session id, for `session` in the writes of a batch. */
  id: Counter,
  /** The session ends when it has had no write for at least this time. */
  ttlMs: z.number().int(),
});
export type SessionOpened = z.infer<typeof SessionOpened>;

/** `DELETE /sessions/{id}` */
export const SessionPath = z.object({ id: wholeNumber(1, maxCounter) });
export type SessionPath = z.infer<typeof SessionPath>;
