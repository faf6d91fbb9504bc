/** A request that a load generator sends repeatedly with different keys. */
export interface KeyedRequest {
  readonly method: 'GET' | 'PUT' | 'POST';
  /** Path for a key. */
  readonly path: (key: string) => string;
  readonly body: (key: string) => string | null;
  readonly contentType: string | null;
}

/** The compared systems that have an HTTP interface. */
export type System = 'quorate' | 'etcd' | 'hashicorp';

/** A cluster of processes on this machine. */
export interface Cluster {
  readonly name: string;
  /** The directory of all volumes. */
  readonly dir: string;
  readonly pids: readonly number[];
  /** Makes one write at the leader. Rejects if the cluster does not accept it. */
  writeOnce(): Promise<void>;
  /** Kills all nodes (SIGKILL). */
  killAll(): Promise<void>;
  /** Restarts the killed nodes. */
  restartKilled?(): Promise<void>;
  /** Pauses all processes (SIGSTOP), so that they use no processor time but keep their memory. */
  pause(): void;
  resume(): void;
  stop(): Promise<void>;
}

/** A cluster that is used through its HTTP interface. */
export interface KvCluster extends Cluster {
  readonly name: System;
  /** HTTP origins of the running nodes. */
  readonly urls: readonly string[];
  /** HTTP origin of the leader. */
  leaderUrl(): Promise<string>;
  /** A durable write of `value`. */
  readonly write: KeyedRequest;
  /** A linearizable read. */
  readonly read: KeyedRequest;
  /** Sends the signal to the leader. `restartKilled` starts it again after its `end`. */
  failLeader(signal: Failure): Promise<FailedLeader>;
  /** Restarts the killed nodes. Resolves when they have caught up. */
  restartKilled(): Promise<void>;
}

/** SIGKILL closes the connections of a process. SIGSTOP leaves them open and silent, like a power cut. */
export type Failure = 'SIGKILL' | 'SIGSTOP';

export interface FailedLeader {
  /** Time of the signal, from `performance.now()`. */
  readonly at: number;
  /** HTTP origins of the remaining nodes. */
  readonly survivors: readonly string[];
  /** Kills the process, if it still exists. */
  end(): Promise<unknown>;
}

/** Size of each cluster. */
export const nodes = 3;

/** Size of the values that are written. */
export const valueBytes = 256;
export const value = 'v'.repeat(valueBytes);

export async function send(
  origin: string,
  { method, path, body, contentType }: KeyedRequest,
  key: string,
  signal: AbortSignal,
): Promise<Response> {
  return fetch(`${origin}${path(key)}`, {
    method,
    body: body(key),
    headers: contentType === null ? {} : { 'content-type': contentType },
    signal,
  });
}
