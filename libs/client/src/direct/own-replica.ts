import type { Client } from '../client.js';

/** What a worker needs of the replica whose embedded node it uses. */
export interface OwnReplica {
  /** Aborts when the replica's shutdown begins. */
  readonly stopping: AbortSignal;
  /** Why this replica must take no jobs: it was removed, or cannot use one of its typed states. Otherwise null. */
  refusal(): Error | null;
  /**
   * Until the signal aborts, calls the listener with an error when the replica is removed from the cluster, also if it is removed
   * already. Calls it with null when the replica is added again.
   */
  watchRemoval(listener: (removal: Error | null) => void, signal: AbortSignal): void;
  /** Asks the members that stop to stay until this work has ended. */
  finishing(work: Promise<unknown>): void;
}

/** By the nodes of a client. */
const replicas = new WeakMap<object, OwnReplica>();

/** Identifies a client's connections, which the results of `withPrefix` share. */
// oxlint-disable-next-line typescript/dot-notation -- The member is protected, to keep it out of the public API.
export const nodesOf = (db: Client): object => db['nodes'];

export function setOwnReplica(db: Client, replica: OwnReplica): void {
  replicas.set(nodesOf(db), replica);
}

/** undefined for the client of a cluster elsewhere. */
export function ownReplicaOf(db: Client): OwnReplica | undefined {
  return replicas.get(nodesOf(db));
}
