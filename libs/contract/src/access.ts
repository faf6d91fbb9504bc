import { z } from 'zod';

/** What the owner of a token may do. Each role includes the ones before it. */
export const AccessRole = z.enum(['reader', 'writer', 'operator']);
export type AccessRole = z.infer<typeof AccessRole>;

/** The prefixes of the keys, locks and states that a token may use. The empty prefix allows all. */
export const TokenScope = z.object({
  /** Includes what it may write. Sorted, and no prefix begins with another. */
  read: z.array(z.string()),
  /** Sorted, and no prefix begins with another. Empty for a reader. */
  write: z.array(z.string()),
});
export type TokenScope = z.infer<typeof TokenScope>;

/** What the sender of a request may do. A node without tokens gives no name, the role `operator`, and no scope. */
export const Access = z.object({
  name: z.string().nullable(),
  role: AccessRole,
  /** null if the token has none. */
  limits: TokenScope.nullable(),
});
export type Access = z.infer<typeof Access>;

/** Whether a name begins with one of the prefixes. If it is a prefix itself, all names under it do so, too. */
export function isWithin(prefixes: readonly string[], name: string): boolean {
  return prefixes.some((prefix) => name.startsWith(prefix));
}
