import { z } from 'zod';
import { ErrorBody } from './error.js';
import { parseSize } from './size-text.js';

/** How many limits operators can set. This number decides the results of commands, so a change needs a new feature. */
export const maxPrefixLimits = 1000;

/** The room for the keys with a prefix: a number of bytes, or a share of the quota. */
export type LimitSize = { readonly bytes: number } | { readonly percent: number };

export const limitSizeAdvice = 'a size such as 40MiB, or a share of the quota such as 60%';

const maxLimitBytes = 2 ** 50;

/** Reads `40MiB` or `60%`. null for any other text, for more than 1024 TiB, for more than 100 %, and for a fraction without a unit. */
export function parseLimitSize(text: string): LimitSize | null {
  const percent = /^(\d+(?:\.\d+)?)\s*%$/.exec(text.trim())?.[1];
  if (percent !== undefined) return Number(percent) <= 100 ? { percent: Number(percent) } : null;
  // `0.4` may be meant as 40 %, and would stop all writes as a number of bytes.
  if (/^\d+\.\d+$/.test(text.trim())) return null;
  const bytes = parseSize(text.trim());
  return bytes !== null && bytes <= maxLimitBytes ? { bytes } : null;
}

/** A limit on the keys with a prefix. A write that would take them above it gets 507. */
export const PrefixLimit = z.object({
  /** The key prefix to which the limit applies. */
  prefix: z.string(),
  /** What the keys count towards the quota, with their TTLs and bindings to leases. */
  usedBytes: z.int(),
  /** The limit in bytes; null for a percentage while the store has no quota. */
  limitBytes: z.int().nullable(),
  /** The share of the quota; null if the limit was set in bytes. */
  percent: z.number().nullable(),
  /**
   * Who set the limit: an operator, or the option `limits` of an embedded member. An operator's
   * limit on the same prefix replaces that of the option.
   */
  source: z.enum(['operator', 'option']),
  /**
   * Present while the store counts the existing keys of a new limit, 10,000 at a time. Until it
   * finishes, `usedBytes` is too low, and writes are checked only against the counted keys.
   */
  isCounting: z.literal(true).optional(),
});
export type PrefixLimit = z.infer<typeof PrefixLimit>;

/** `GET /limits`: the limits in key order, and the usage and quota of the whole store. */
export const PrefixLimitList = z.object({
  /**
   * The limits in key order. A scoped token sees only the limits that cover a key it may read, each
   * with the usage of the whole prefix.
   */
  items: z.array(PrefixLimit),
  /** The usage and quota of the whole store. */
  quota: z.object({
    /** What the whole store counts towards the quota. */
    usedBytes: z.int(),
    /** The storage quota; null while the store has none. */
    limitBytes: z.int().nullable(),
  }),
});
export type PrefixLimitList = z.infer<typeof PrefixLimitList>;

/** The body of the answer 507. */
export const QuotaExceededBody = ErrorBody.extend({
  /** The longest prefix whose limit the write would exceed. Missing if the store is full. */
  prefix: z.string().optional(),
});
export type QuotaExceededBody = z.infer<typeof QuotaExceededBody>;

/** Whether a key can have both prefixes. */
export function overlaps(a: string, b: string): boolean {
  return a.startsWith(b) || b.startsWith(a);
}
