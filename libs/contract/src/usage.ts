import { z } from 'zod';
import { TreeKey } from './kv.js';
import { PrefixLimit } from './prefix-limits.js';

/** A number of keys, and what they count towards the quota with their TTLs and bindings to leases. */
const size = {
  /** Number of keys with the prefix. */
  keys: z.int(),
  /** What the keys count towards the quota, with their TTLs and bindings to leases. */
  usedBytes: z.int(),
};

export const Folder = z.object({
  /** The folder's whole prefix, which ends with `/` or `:`. */
  prefix: z.string(),
  ...size,
});
export type Folder = z.infer<typeof Folder>;

/** `GET /folders`: first the folders directly under a prefix, then the keys. Both are in key order. */
export const FolderPage = z.object({
  /** First the folders directly under the prefix, and then the keys. Both are in key order. */
  items: z.array(
    z.discriminatedUnion('kind', [
      Folder.extend({
        /** A folder directly under the prefix. */
        kind: z.literal('group'),
      }),
      TreeKey,
    ]),
  ),
  /** The value of `after` for the next page; null on the last page. */
  next: z.string().nullable(),
  /** How many keys the node has visited for this page. Wait longer before you repeat a costly request. */
  visitedKeys: z.int(),
});
export type FolderPage = z.infer<typeof FolderPage>;

/** The bytes of the whole store, which add up to the used quota. */
export const QuotaParts = z.object({
  /** Bytes of keys and their values. */
  keys: z.int(),
  /** Bytes of leases. */
  leases: z.int(),
  /** Bytes of lock holders and waiters. */
  locks: z.int(),
  /** Bytes of typed states. */
  states: z.int(),
  /** Bytes of idempotency keys, and of the retained results of transactions. */
  results: z.int(),
});
export type QuotaParts = z.infer<typeof QuotaParts>;

/** `GET /usage`: the storage usage of a prefix. The lists begin with the largest. */
export const Usage = z.object({
  ...size,
  /** The largest folders directly under the prefix. */
  largestFolders: z.array(Folder),
  /** The largest keys with the prefix, including those in folders. */
  largestKeys: z.array(
    z.object({
      /** The whole key. */
      key: z.string(),
      /** What the key counts towards the quota. */
      usedBytes: z.int(),
    }),
  ),
  /** The usage and quota of the whole store. */
  quota: z.object({
    /** What the whole store counts towards the quota. */
    usedBytes: z.int(),
    /** The storage quota; null while the store has none. */
    limitBytes: z.int().nullable(),
    /** `usedBytes` by kind of data. */
    parts: QuotaParts,
  }),
  /** The limits above, at and below the prefix. */
  limits: z.array(PrefixLimit),
});
export type Usage = z.infer<typeof Usage>;

/**
 * What a key counts towards the quota besides its own bytes and those of its value. A TTL or lease adds `lifetime`, and `textUnit` for
 * each UTF-16 unit of the key. These numbers decide the results of commands, so a change needs a new feature.
 */
export const keyCosts = { key: 48, lifetime: 256, textUnit: 2 };
