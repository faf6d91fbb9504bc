import { z } from 'zod';

/** What the owner of a token may do. Each role includes the ones before it. */
export const AccessRole = z.enum(['reader', 'writer', 'operator']);
export type AccessRole = z.infer<typeof AccessRole>;

/** The prefixes of the keys, locks and states that a token may use. The empty prefix allows all. */
export const TokenScope = z.object({
  /**
   * The readable prefixes, including the writable ones. They are sorted, and none begins with
   * another. The empty prefix allows everything.
   */
  read: z.array(z.string()),
  /** The writable prefixes. They are sorted, and none begins with another. Empty for a reader. */
  write: z.array(z.string()),
});
export type TokenScope = z.infer<typeof TokenScope>;

/** What the sender of a request may do. */
export const Access = z.object({
  /** The token's name; null on a node without tokens. */
  name: z.string().nullable(),
  /** The token's role, which includes the lower roles. `operator` on a node without tokens. */
  role: AccessRole,
  /** The token's scope; null if the token is not scoped. */
  limits: TokenScope.nullable(),
});
export type Access = z.infer<typeof Access>;

/** Whether a name begins with one of the prefixes. If it is a prefix itself, all names under it do so, too. */
export function isWithin(prefixes: readonly string[], name: string): boolean {
  return prefixes.some((prefix) => name.startsWith(prefix));
}
