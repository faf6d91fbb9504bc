import { z } from 'zod';

// The commands of versions 3, 4, 6 and 7, as they are in the log. They do not use the contract's schemas, which may change:
// every later program must read these the same way. Encoding puts the fields in this order, so a repeated command has
// the same bytes.

export const Base64 = z.codec(z.string(), z.custom<Uint8Array>(), {
  decode: (text) => Buffer.from(text, 'base64'),
  encode: (bytes) => Buffer.from(bytes).toString('base64'),
});

const key = z.string();
const name = z.string();
const positive = z.int().positive();
const lifetime = { ttlMs: positive.optional(), lease: positive.optional() };
const Fence = z.strictObject({ lock: name, token: positive });
const written = { value: Base64, ...lifetime, keepTtl: z.literal(true).optional() };

/** Indexes of entries that may have last written a key, or `*` for any. */
const Tags = z.union([z.literal('*'), z.array(positive)]);
export type Tags = z.infer<typeof Tags>;

const Condition = z.union([
  /** The index of the entry that must have last written the key; null if the key must not exist. */
  z.strictObject({ index: positive.nullable() }),
  z.strictObject({ match: Tags.optional(), noneMatch: Tags.optional() }),
]);
export type Condition = z.infer<typeof Condition>;

export const StoredLimitSize = z.union([
  z.strictObject({ bytes: z.int().nonnegative() }),
  z.strictObject({ percent: z.number().min(0).max(100) }),
]);

const guards = { condition: Condition.optional(), fence: Fence.optional() };
const lockRequest = { name, lease: positive, request: z.int().nonnegative() };

function kind<Type extends string, Shape extends z.ZodRawShape>(type: Type, shape: Shape) {
  return z.strictObject({ type: z.literal(type), ...shape });
}

const Check = z.discriminatedUnion('type', [
  kind('index', { key, index: positive }),
  kind('exists', { key, exists: z.boolean() }),
  kind('value', { key, value: Base64 }),
  kind('at-least', { key, atLeast: z.int() }),
  kind('fence', Fence.shape),
]);
export type Check = z.infer<typeof Check>;

const Operation = z.discriminatedUnion('type', [
  kind('get', { key }),
  kind('set', { key, ...written }),
  kind('touch', { key, ...lifetime }),
  kind('remove', { key }),
  kind('increment', { key, by: z.int(), ...lifetime }),
]);
export type Operation = z.infer<typeof Operation>;

export const JsonCommand = z.discriminatedUnion('type', [
  kind('set', { key, ...written, ...guards }),
  kind('touch', { key, ...lifetime, ...guards }),
  kind('remove', { key, ...guards }),
  // The limit is part of the command, so that all nodes remove the same keys.
  kind('remove-prefix', { prefix: key, limit: positive, fence: guards.fence }),
  kind('txn', { checks: z.array(Check), success: z.array(Operation), failure: z.array(Operation) }),
  kind('grant-lease', { ttlMs: positive, owner: name.optional() }),
  kind('renew-lease', { lease: positive }),
  kind('revoke-lease', { lease: positive }),
  kind('acquire', { ...lockRequest, value: Base64, waits: z.boolean() }),
  kind('release', lockRequest),
  kind('evict', { name, token: positive.optional() }),
  kind('set-lock-value', { name, token: positive, value: Base64 }),
  kind('set-limit', { prefix: key.min(1), size: StoredLimitSize }),
  kind('remove-limit', { prefix: key }),
]);
export type JsonCommand = z.infer<typeof JsonCommand>;
