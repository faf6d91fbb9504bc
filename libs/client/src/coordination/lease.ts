/** Renews itself until it is revoked or lost. Until then it keeps Node.js running, like an open server. */
export interface Lease extends AsyncDisposable {
  readonly id: number;
  readonly ttlMs: number;
  /** Aborts before the lease can expire, even if no node responds. The lease is then never renewed again. */
  readonly signal: AbortSignal;
  /**
   * Ends the lease with its keys and locks. Disposing (`await using`) does the same, but never rejects: if the request fails, the
   * lease expires by itself.
   */
  revoke(): Promise<void>;
}
