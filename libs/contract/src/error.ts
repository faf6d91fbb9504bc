import { z } from 'zod';

export const Leader = z.object({
  id: z.string(),
  /** Peer address, `host:port`. */
  address: z.string(),
  /** HTTP address; null when the leader has not published one. */
  url: z.string().nullable(),
});
export type Leader = z.infer<typeof Leader>;

/** The body of every error response. */
export const ErrorBody = z.object({
  /** An `ErrorCode`, or a code of a newer node. */
  code: z.string(),
  message: z.string(),
  /** `not-applied` guarantees that nothing was changed; `unknown`: the write may have been applied. */
  outcome: z.enum(['not-applied', 'unknown']),
  /** Whether the same request may succeed later. */
  retryable: z.boolean(),
  leader: Leader.nullable(),
});
export type ErrorBody = z.infer<typeof ErrorBody>;
