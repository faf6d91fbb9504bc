import { z } from 'zod';

const maxNames = 3;

/** The first three names, and how many others there were. An other name counts each time. */
export const NameSample = z.object({ first: z.array(z.string()), more: z.number().int() });
export type NameSample = z.infer<typeof NameSample>;

/** What one or more entries have done to keys, locks or leases. */
export const StoreEffect = z.object({
  type: z.enum(['set', 'remove', 'expire', 'lock', 'unlock', 'lease-expired', 'lease-revoked']),
  /** Keys, names of locks, or ids of leases. A long one is cut. */
  names: NameSample,
  /** A single `lock` has the new holder's lease, and the beginning of its value if that is text. */
  holder: z.object({ lease: z.number().int(), value: z.string().nullable() }).optional(),
  /** What has ended with the leases. */
  keys: NameSample.optional(),
  locks: NameSample.optional(),
});
export type StoreEffect = z.infer<typeof StoreEffect>;

export function nameSample(names: readonly string[], more = 0): NameSample {
  const first: string[] = [];
  for (const name of names) {
    if (first.includes(name)) continue;
    if (first.length < maxNames) first.push(name);
    else more++;
  }
  return { first, more };
}

/** Two effects of the same type as one, which is no larger. */
export function mergedEffect(one: StoreEffect, other: StoreEffect): StoreEffect {
  const merged = (a: NameSample, b: NameSample) =>
    nameSample([...a.first, ...b.first], a.more + b.more);
  return {
    type: one.type,
    names: merged(one.names, other.names),
    ...(one.keys && other.keys && { keys: merged(one.keys, other.keys) }),
    ...(one.locks && other.locks && { locks: merged(one.locks, other.locks) }),
  };
}
