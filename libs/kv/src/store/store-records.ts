import { z } from 'zod';
import { Base64, StoredLimitSize } from './json-command.js';

/** A lease comes before all records that name it. */
const LeaseRecord = z.discriminatedUnion('type', [
  z.strictObject({
    type: z.literal('lease'),
    id: z.int(),
    ttlMs: z.int(),
    endedRequest: z.int(),
    lastEviction: z.int().optional(),
    owner: z.string().optional(),
  }),
  z.strictObject({ type: z.literal('key'), lease: z.int(), key: z.string() }),
  // The first record of a name is the holder, and the waiters follow in order. `token` is always the holder's.
  z.strictObject({
    type: z.literal('lock'),
    lease: z.int(),
    request: z.int(),
    name: z.string(),
    token: z.int(),
    value: Base64,
  }),
]);
export type LeaseRecord = z.infer<typeof LeaseRecord>;

const LimitRecord = z.strictObject({
  type: z.literal('limit'),
  prefix: z.string(),
  /** Missing if only the members' option limits the prefix. The configuration has that size. */
  size: StoredLimitSize.optional(),
  usedBytes: z.int(),
  uncountedFrom: z.string().optional(),
});
export type LimitRecord = z.infer<typeof LimitRecord>;

/** What a snapshot has beside the keys. */
export const StoreRecord = z.discriminatedUnion('type', [...LeaseRecord.options, LimitRecord]);
export type StoreRecord = z.infer<typeof StoreRecord>;
