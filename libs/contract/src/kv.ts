import { z } from 'zod';
import { ErrorBody } from './error.js';

/**
 * A write can have a condition. `If-Match: "<index>"`: the key was last written by that log entry.
 * `If-None-Match: *`: the key does not exist. If the condition is false, nothing is changed and the answer
 * is 412 with the code `condition-failed`.
 */
export const ConditionFailed = z.object({
  /** Index of the entry that last wrote the key; null when the key does not exist. */
  index: z.number().int().nullable(),
});
export type ConditionFailed = z.infer<typeof ConditionFailed>;

/** The whole body of that answer. */
export const ConditionFailedBody = ErrorBody.extend(ConditionFailed.shape);

/** Response to a committed and applied write: index and term of its log entry. */
export const Written = z.object({ index: z.number().int(), term: z.number().int() });
export type Written = z.infer<typeof Written>;

export const Removed = Written.extend({ existed: z.boolean() });
export type Removed = z.infer<typeof Removed>;

/** `POST /touch/{key}`. A key that did not exist was not created. */
export const Touched = Written.extend({ existed: z.boolean() });
export type Touched = z.infer<typeof Touched>;

/** One key of a listing. A value that is not valid UTF-8 is encoded in base64. */
export const KeyValue = z.object({
  key: z.string(),
  value: z.string(),
  encoding: z.enum(['utf8', 'base64']),
  /** Index of the entry that last wrote the key. */
  index: z.number().int(),
  /** Index of the entry that created the key. */
  createdIndex: z.number().int(),
  /** Number of writes since the key was created, that one included. */
  version: z.number().int(),
  /** The time left, if the key expires by itself or with its lease. */
  ttlMs: z.number().int().optional(),
  lease: z.number().int().optional(),
});
export type KeyValue = z.infer<typeof KeyValue>;

/** The result of a get. */
export const FoundValue = KeyValue.omit({ key: true });
export type FoundValue = z.infer<typeof FoundValue>;

export const KeyList = z.object({
  items: z.array(KeyValue),
  /** The value of `after` for the next page; null on the last page. */
  next: z.string().nullable(),
});
export type KeyList = z.infer<typeof KeyList>;

/** A key in a listing of a folder. `bytes` is the size of its value. */
export const TreeKey = z.object({
  kind: z.literal('key'),
  key: z.string(),
  bytes: z.number().int(),
  index: z.number().int(),
  ttlMs: KeyValue.shape.ttlMs,
  lease: KeyValue.shape.lease,
});

/**
 * `GET /kv?prefix=&delimiter=/&after=&limit=`: lists keys like the files of a folder. Keys that have a
 * further delimiter after the prefix are combined into groups. Contains sizes instead of values.
 */
export const KeyTree = z.object({
  /** Keys and groups together, in key order. */
  items: z.array(
    z.discriminatedUnion('kind', [
      z.object({ kind: z.literal('group'), prefix: z.string() }),
      TreeKey,
    ]),
  ),
  next: z.string().nullable(),
});
export type KeyTree = z.infer<typeof KeyTree>;

/**
 * `GET /kv?contains=&prefix=&after=&limit=`: the keys that contain a text. A page can be empty although
 * `next` is set, because one request searches a limited number of keys. `keysOnly=true` gives all keys in this form.
 */
export const KeySearch = z.object({
  items: z.array(z.object({ key: z.string(), bytes: z.number().int(), index: z.number().int() })),
  next: z.string().nullable(),
});
export type KeySearch = z.infer<typeof KeySearch>;

/** `GET /kv?prefix=&after=&count=true` */
export const KeyCount = z.object({ keys: z.number().int() });
export type KeyCount = z.infer<typeof KeyCount>;

/** `DELETE /kv?prefix=`: removes at most 1,000 keys. Repeat the request while `more` is true. */
export const PrefixRemoved = Written.extend({ removed: z.number().int(), more: z.boolean() });
export type PrefixRemoved = z.infer<typeof PrefixRemoved>;

/** `quorate snapshot --record` writes the time of a verified backup into this key, in ISO 8601. Nodes export it as a metric. */
export const lastBackupKey = 'quorate/last-backup';
