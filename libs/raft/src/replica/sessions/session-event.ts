/** Reported on every node when it applies the entry. `open` is the number of open sessions afterwards. */
export type SessionEvent =
  | { readonly type: 'session-opened'; readonly session: number; readonly open: number }
  | { readonly type: 'session-closed'; readonly session: number; readonly open: number }
  | { readonly type: 'sessions-expired'; readonly expired: number; readonly open: number };

/** Numbers of sessions and keys in a node's state. */
export interface SessionsStatus {
  /** Open sessions. */
  readonly count: number;
  /** Idempotency keys whose results are stored. */
  readonly keys: number;
  /** The replicated time by which sessions, keys and deadlines expire. It advances only while there are any. */
  readonly clusterTimeMs: number;
}
