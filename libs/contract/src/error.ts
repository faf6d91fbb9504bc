import { z } from 'zod';

export const Leader = z.object({
  /** The leader's node id. */
  id: z.string(),
  /** Peer address, `host:port`. */
  address: z.string(),
  /** HTTP address; null when the leader has not published one. */
  url: z.string().nullable(),
});
export type Leader = z.infer<typeof Leader>;

/** The body of every error response. */
export const ErrorBody = z.object({
  /** Identifies the error for programs. Later versions can add codes. */
  code: z.string(),
  /** What happened and what to do, for people. The wording can change. */
  message: z.string(),
  /** `not-applied` guarantees that nothing was changed; `unknown`: the write may have been applied. */
  outcome: z.enum(['not-applied', 'unknown']),
  /** Whether the same request may succeed later. */
  retryable: z.boolean(),
  /** The leader, if the error names one; otherwise null. */
  leader: Leader.nullable(),
});
export type ErrorBody = z.infer<typeof ErrorBody>;
