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

/** The body of a 412 response. */
export const ConditionFailedBody = ErrorBody.extend(ConditionFailed.shape);

/** Response to a committed and applied write. */
export const Written = z.object({
  /** Index of the write's log entry. */
  index: z.number().int(),
  /** Term of the write's log entry. */
  term: z.number().int(),
});
export type Written = z.infer<typeof Written>;

export const Removed = Written.extend({
  /** Whether there was anything to remove. */
  existed: z.boolean(),
});
export type Removed = z.infer<typeof Removed>;

/** `POST /touch/{key}`. */
export const Touched = Written.extend({
  /** Whether the key existed. A touch does not create a key. */
  existed: z.boolean(),
});
export type Touched = z.infer<typeof Touched>;

/** One key of a listing. */
export const KeyValue = z.object({
  /** The whole key. */
  key: z.string(),
  /** The value, as text or in base64. */
  value: z.string(),
  /** The encoding of `value`: `base64` if the value is not valid UTF-8. */
  encoding: z.enum(['utf8', 'base64']),
  /** Index of the entry that last wrote the key. */
  index: z.number().int(),
  /** Index of the entry that created the key. */
  createdIndex: z.number().int(),
  /** Number of writes to the key, including the write that created it. */
  version: z.number().int(),
  /**
   * The time left, if the key expires by itself or with its lease. It decreases in steps of up to
   * half a second. A watch's `change` events omit it.
   */
  ttlMs: z.number().int().optional(),
  /** The id of the key's lease, if it has one. */
  lease: z.number().int().optional(),
});
export type KeyValue = z.infer<typeof KeyValue>;

/** The result of a get. */
export const FoundValue = KeyValue.omit({ key: true });
export type FoundValue = z.infer<typeof FoundValue>;

export const KeyList = z.object({
  /** One page of keys, sorted by their UTF-8 bytes. */
  items: z.array(KeyValue),
  /** The value of `after` for the next page; null on the last page. */
  next: z.string().nullable(),
});
export type KeyList = z.infer<typeof KeyList>;

/** A key in a listing of a folder. */
export const TreeKey = z.object({
  /** A key directly under the prefix. */
  kind: z.literal('key'),
  /** The whole key. */
  key: z.string(),
  /** Size of the value. */
  bytes: z.number().int(),
  /** Index of the entry that last wrote the key. */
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
      z.object({
        /** A group of the keys that have a further delimiter after the prefix. */
        kind: z.literal('group'),
        /** The common prefix of the group, including that delimiter. */
        prefix: z.string(),
      }),
      TreeKey,
    ]),
  ),
  /** The value of `after` for the next page; null on the last page. */
  next: z.string().nullable(),
});
export type KeyTree = z.infer<typeof KeyTree>;

/**
 * `GET /kv?contains=&prefix=&after=&limit=`: the keys that contain a text.
 * `keysOnly=true` gives all keys in this form.
 */
export const KeySearch = z.object({
  /** One page of keys, without their values. */
  items: z.array(TreeKey.pick({ key: true, bytes: true, index: true })),
  /**
   * The value of `after` for the next page; null on the last page. A page can be empty and still
   * have a next page, because one request searches a limited number of keys.
   */
  next: z.string().nullable(),
});
export type KeySearch = z.infer<typeof KeySearch>;

/** `GET /kv?prefix=&after=&count=true` */
export const KeyCount = z.object({
  /** Number of selected keys on all pages, honouring `after`. Counting is fast for any number. */
  keys: z.number().int(),
});
export type KeyCount = z.infer<typeof KeyCount>;

/** `DELETE /kv?prefix=`: removes at most 1,000 keys. */
export const PrefixRemoved = Written.extend({
  /** Number of keys that this request deleted, at most 1,000. */
  removed: z.number().int(),
  /** Whether keys remain. Repeat the request until this is false. */
  more: z.boolean(),
});
export type PrefixRemoved = z.infer<typeof PrefixRemoved>;

/** Response of `DELETE /kv`, for a prefix or for one key. */
export const SelectionRemoved = PrefixRemoved.or(Removed);

/** `quorate snapshot --record` writes the time of a verified backup into this key, in ISO 8601. Nodes export it as a metric. */
export const lastBackupKey = 'quorate/last-backup';
