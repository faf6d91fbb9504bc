import { z } from 'zod';
import { Index, Term } from './numbers.js';
import { NameSample, StoreEffect } from './store-effects.js';

/**
 * A message between nodes, without the data of its entries. Further fields depend on the type; their values
 * are numbers and short strings.
 */
export const TracedMessage = z.looseObject({
  type: z.string(),
  term: Term,
  /** Summary of the entries in an append request; `terms` lists each of their terms once. */
  entries: z
    .object({ from: Index, to: Index, bytes: z.number().int(), terms: z.array(Term) })
    .optional(),
});
export type TracedMessage = z.infer<typeof TracedMessage>;

const at = z.number();

/**
 * A record of a node's trace. `at` is the time of the node's monotonic clock in milliseconds. Sender and
 * receiver record a message with the same `id`, which is unique within one run of the sender.
 */
export const TraceRecord = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('sent'),
    at,
    id: z.number().int(),
    to: z.string(),
    message: TracedMessage,
  }),
  z.object({
    kind: z.literal('received'),
    at,
    /** null when the sender is not being traced. */
    id: z.number().int().nullable(),
    from: z.string(),
    message: TracedMessage,
  }),
  /** A message that was dropped: before it was sent (`out`) or after it was received (`in`). */
  z.object({
    kind: z.literal('lost'),
    at,
    id: z.number().int().nullable(),
    peer: z.string(),
    direction: z.enum(['out', 'in']),
    message: TracedMessage,
    /** For example `cut by ann` or `not connected`. */
    reason: z.string(),
  }),
  /** Numbers of messages since the previous such record that were too many for single records. */
  z.object({
    kind: z.literal('counted'),
    at,
    messages: z.array(
      z.object({
        peer: z.string(),
        direction: z.enum(['out', 'in']),
        type: z.string(),
        count: z.number().int(),
      }),
    ),
  }),
  /**
   * Entries that were appended to this node's log, as runs `[from, to, term]`. They replace all entries from
   * the first `from` on. With `whole`, the latest runs of the present log, sent to a new client.
   */
  z.object({
    kind: z.literal('log'),
    at,
    whole: z.boolean(),
    runs: z.array(z.tuple([Index, Index, Term])),
  }),
  /** The last index of this node's log, and the last durable, committed and applied index. */
  z.object({
    kind: z.literal('mark'),
    at,
    last: Index,
    durable: Index,
    commit: Index,
    applied: Index,
    /** The effects of the entries that were applied since the previous mark. Missing if there are none. */
    effects: z.array(StoreEffect).optional(),
    /** The first action of each of these entries that has changed a named state, as `state.action`. */
    actions: NameSample.optional(),
    /**
     * On a node without the store: the labels of these entries' first commands. They may hold any
     * data.
     */
    labels: NameSample.optional(),
  }),
  /** Index and term of a write that had the header `Quorate-Trace`. */
  z.object({ kind: z.literal('placed'), at, trace: z.string(), index: Index, term: Term }),
]);
export type TraceRecord = z.infer<typeof TraceRecord>;

/** Records in order, without gaps except for the `dropped` records that the node had already discarded. */
export const TraceBatch = z.object({
  run: z.string(),
  dropped: z.number().int(),
  records: z.array(TraceRecord),
});
export type TraceBatch = z.infer<typeof TraceBatch>;
