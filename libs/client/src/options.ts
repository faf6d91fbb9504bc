import type { Consistency } from '@quorate/contract';

export interface NodeOptions {
  /** Sent with each request, for nodes that have tokens. */
  readonly token?: string | null | undefined;
  /** Time limit of each call, with all its attempts. Default 15,000. */
  readonly timeoutMs?: number | undefined;
  /** Replaces the global `fetch`, for example to use a proxy. */
  readonly fetch?: ((url: string, init: RequestInit) => Promise<Response>) | undefined;
}

export interface ConnectOptions extends NodeOptions {
  /** Whether the client may also use the URLs that the members publish. Default true. */
  readonly discover?: boolean | undefined;
}

export interface CallOptions {
  /** Ends the call with the code `aborted`. A write that was already sent may still be applied. */
  readonly signal?: AbortSignal | undefined;
  /** Replaces the time limit of the client. */
  readonly timeoutMs?: number | undefined;
}

export interface ReadOptions extends CallOptions {
  /** Default `linearizable`. A `local` read goes to the first given node that answers. */
  readonly consistency?: Consistency | undefined;
  /** How old the state of a `bounded` read may be. Default 1000. */
  readonly maxStaleMs?: number | undefined;
  /** The read waits until its node has applied the write with this index. */
  readonly minIndex?: number | undefined;
}

/** If a condition is false, nothing is changed, and the error has the code `condition-failed`. */
export interface WriteOptions extends CallOptions {
  /** The key must have been last written by the entry with this index. */
  readonly ifIndex?: number | undefined;
  /** The key must not exist. */
  readonly ifAbsent?: boolean | undefined;
}
