/**
 * Limits that every node of a cluster must apply in the same way. They are constants, not options, because
 * nodes with different limits would reach different states.
 */
export interface SessionRules {
  /** Open sessions. Further ones are rejected. */
  readonly maxSessions: number;
  /** Results stored for one session, so the number of calls after the oldest pending one is limited too. */
  readonly maxKeptResults: number;
  /** Idempotency keys. When there are more, the owner that has the most loses its oldest. */
  readonly maxKeys: number;
  /** How long a key is stored, in milliseconds of cluster time. */
  readonly keyTtlMs: number;
}

export const sessionRules: SessionRules = {
  maxSessions: 10_000,
  maxKeptResults: 128,
  maxKeys: 100_000,
  keyTtlMs: 24 * 60 * 60 * 1000,
};

/** The size of all kept results together: see `RaftExtensions.resultBytes`. */
export const maxKeptBytes = 64 * 1024 * 1024;

/** For sessions, cluster time advances at most once a second, so a shorter TTL would have no effect. */
export const minTtlMs = 1000;
export const maxTtlMs = 365 * 24 * 60 * 60 * 1000;
export const defaultTtlMs = 60 * 60 * 1000;
export const maxKeyBytes = 255;
