/** Renews itself until it is revoked or lost. Until then it keeps Node.js running, like an open server. */
export interface Lease extends AsyncDisposable {
  readonly id: number;
  readonly ttlMs: number;
  /**
   * Aborts when the lease ends for any reason, including your own `revoke` and the client's
   * `close`. The reason always has the code `lease-lost`, and the lease is never renewed again.
   *
   * It aborts before the lease can expire, even if no node responds: when 90 % of the TTL has
   * elapsed since the client sent the last acknowledged renewal. It also aborts within 250 ms after
   * a suspended machine resumes, or after the wall clock jumps far forward.
   */
  readonly signal: AbortSignal;
  /**
   * Ends the lease with its keys and locks. Disposing (`await using`) does the same, but never rejects: if the request fails, the
   * lease expires by itself.
   */
  revoke(): Promise<void>;
}
