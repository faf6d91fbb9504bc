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

const key = z.string();
/** The default encoding is `utf8`. */
const value = { value: z.string(), encoding: KeyValue.shape.encoding.optional() };

export const TxnCondition = z.union(
  [
    /** The entry with this index last wrote the key. */
    z.strictObject({ key, index: Counter }),
    z.strictObject({ key, exists: z.boolean() }),
    z.strictObject({ key, ...value }),
    /** The value is a whole decimal number, and not below this one. */
    z.strictObject({ key, atLeast: z.int() }),
    Fence,
  ],
  { error: 'expected {key, index}, {key, exists}, {key, value}, {key, atLeast} or {lock, token}' },
);
export type TxnCondition = z.infer<typeof TxnCondition>;

export const TxnOperation = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('get'), key }),
  z.strictObject({ type: z.literal('set'), key, ...value, ...WrittenLifetime.shape }),
  z.strictObject({ type: z.literal('remove'), key }),
  /** Gives a key that exists a new `ttlMs` or `lease`. Its value, index and version stay. */
  z.strictObject({ type: z.literal('touch'), key, ...Lifetime.shape }),
  /** Adds `by` (default 1) to a decimal number. A missing key counts as 0, and only then gets `ttlMs` or `lease`. */
  z.strictObject({ type: z.literal('increment'), key, by: z.int().optional(), ...Lifetime.shape }),
]);
export type TxnOperation = z.infer<typeof TxnOperation>;

const Branch = z.array(TxnOperation).max(maxTxnOperations);

/** `POST /txn`: runs `then` if all conditions are true, otherwise `else`, all in one log entry. */
export const TxnRequest = z.strictObject({
  if: z.array(TxnCondition).max(maxTxnOperations).optional(),
  then: Branch.optional(),
  else: Branch.optional(),
});
export type TxnRequest = z.infer<typeof TxnRequest>;

export const TxnResult = z.discriminatedUnion('type', [
  z.object({ type: z.literal('get'), found: FoundValue.nullable() }),
  z.object({ type: z.literal('set') }),
  z.object({ type: z.literal('remove'), existed: z.boolean() }),
  z.object({ type: z.literal('touch'), existed: z.boolean() }),
  z.object({ type: z.literal('increment'), value: z.int() }),
]);
export type TxnResult = z.infer<typeof TxnResult>;

export const TxnAnswer = Written.extend({
  /** Whether all conditions were true. */
  succeeded: z.boolean(),
  /** One for each operation of the branch that ran. */
  results: z.array(TxnResult),
});
export type TxnAnswer = z.infer<typeof TxnAnswer>;
