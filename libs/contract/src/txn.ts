import { z } from 'zod';
import { FoundValue, KeyValue, Written } from './kv.js';
import { Lifetime, WrittenLifetime } from './leases.js';
import { Fence } from './locks.js';
import { Counter } from './numbers.js';

/** The most conditions of a transaction, and the most operations in each of its branches. */
export const maxTxnOperations = 128;
/** Limits the keys and values of a transaction together. */
export const maxTxnBytes = 2 * 1024 * 1024;
/** Limits the values that a transaction reads. */
export const maxTxnReadBytes = 1024 * 1024;

const onKey = {
  /** The key: 1 to 1024 bytes of UTF-8. */
  key: z.string(),
};
const value = {
  /** The value to compare or write, as text or in base64. */
  value: z.string(),
  /** The encoding of `value`. Default `utf8`. */
  encoding: KeyValue.shape.encoding.optional(),
};

export const TxnCondition = z.union(
  [
    z.strictObject({
      ...onKey,
      /** True if the entry with this index last wrote the key. */
      index: Counter,
    }),
    z.strictObject({
      ...onKey,
      /** True if the key exists, or with `false`, if it does not. */
      exists: z.boolean(),
    }),
    z.strictObject({ ...onKey, ...value }),
    z.strictObject({
      ...onKey,
      /** True if the value is a decimal integer, and at least this number. */
      atLeast: z.int(),
    }),
    Fence,
  ],
  { error: 'expected {key, index}, {key, exists}, {key, value}, {key, atLeast} or {lock, token}' },
);
export type TxnCondition = z.infer<typeof TxnCondition>;

export const TxnOperation = z.discriminatedUnion('type', [
  z.strictObject({
    /** Reads a key. */
    type: z.literal('get'),
    ...onKey,
  }),
  z.strictObject({
    /** Writes a key. */
    type: z.literal('set'),
    ...onKey,
    ...value,
    ...WrittenLifetime.shape,
  }),
  z.strictObject({
    /** Deletes a key. */
    type: z.literal('remove'),
    ...onKey,
  }),
  z.strictObject({
    /** Gives an existing key a new `ttlMs` or `lease`. Its value, index and version stay. */
    type: z.literal('touch'),
    ...onKey,
    ...Lifetime.shape,
  }),
  z.strictObject({
    /**
     * Adds to a decimal integer. A missing key counts as 0, and only then gets `ttlMs` or `lease`.
     */
    type: z.literal('increment'),
    ...onKey,
    /** The number to add. Default 1. */
    by: z.int().optional(),
    ...Lifetime.shape,
  }),
]);
export type TxnOperation = z.infer<typeof TxnOperation>;

const Branch = z.array(TxnOperation).max(maxTxnOperations);

/** `POST /txn`: runs `then` if all conditions are true, otherwise `else`, all in one log entry. */
export const TxnRequest = z.strictObject({
  /** The conditions, which are checked atomically with the branch that runs. */
  if: z.array(TxnCondition).max(maxTxnOperations).optional(),
  /** The operations that run, in order, if all conditions are true. */
  then: Branch.optional(),
  /** The operations that run, in order, if a condition is false. */
  else: Branch.optional(),
});
export type TxnRequest = z.infer<typeof TxnRequest>;

export const TxnResult = z.discriminatedUnion('type', [
  z.object({
    /** The result of a `get`. */
    type: z.literal('get'),
    /** The key's value and metadata; null if the key does not exist. */
    found: FoundValue.nullable(),
  }),
  z.object({
    /** The result of a `set`. */
    type: z.literal('set'),
  }),
  z.object({
    /** The result of a `remove`. */
    type: z.literal('remove'),
    /** Whether the key existed. */
    existed: z.boolean(),
  }),
  z.object({
    /** The result of a `touch`. */
    type: z.literal('touch'),
    /** Whether the key existed. A touch does not create a key. */
    existed: z.boolean(),
  }),
  z.object({
    /** The result of an `increment`. */
    type: z.literal('increment'),
    /** The sum, which is the key's new value. */
    value: z.int(),
  }),
]);
export type TxnResult = z.infer<typeof TxnResult>;

export const TxnAnswer = Written.extend({
  /** Whether all conditions were true. */
  succeeded: z.boolean(),
  /** One for each operation of the branch that ran. */
  results: z.array(TxnResult),
});
export type TxnAnswer = z.infer<typeof TxnAnswer>;
