import { z } from 'zod';
import { FoundValue, KeyValue } from './kv.js';

/** What one log entry has done to one key. A transaction's operations on a key count as one. */
export const KeyChange = z.object({
  /** Index of the log entry. */
  index: z.int(),
  /**
   * When this node applied the entry, in milliseconds since 1970. null if the node was replaying
   * its log or catching up.
   */
  time: z.int().nullable(),
  /** The kind of change. A revoked lease removes its keys, and an expired lease expires them. */
  type: z.enum(['create', 'overwrite', 'remove', 'expire']),
  key: KeyValue.shape.key,
  /**
   * The value before the change. null for `create`, and if the key had a TTL or a lease, because
   * such a value is not kept.
   */
  former: FoundValue.omit({ ttlMs: true, lease: true }).nullable(),
  /** The TTL that this change gave the key. */
  ttlMs: z.int().optional(),
  /** The lease to which this change attached the key. */
  lease: z.int().optional(),
});
export type KeyChange = z.infer<typeof KeyChange>;

/** `GET /history`: the recent changes of a key or prefix, as one node remembers them. */
export const HistoryPage = z.object({
  /** One page of changes, newest first. */
  items: z.array(KeyChange),
  /**
   * The value of `after` for the next page, at any node; null on the last page. A page can be
   * empty and still have a next page, because one request searches a limited number of changes.
   */
  next: z.string().nullable(),
  /** The node has every change from the entry with this index on, and no earlier one. */
  completeFrom: z.int(),
  /** Index of the last entry that the node had applied. */
  appliedIndex: z.int(),
  /** The id of the node. Each node has its own history. */
  nodeId: z.string(),
});
export type HistoryPage = z.infer<typeof HistoryPage>;
