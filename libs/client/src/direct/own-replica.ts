import type { Client } from '../client.js';

/** What a worker needs of the replica whose embedded node it uses. */
export interface OwnReplica {
  /** Why this replica cannot use one of its typed states; null if it can use all. */
  refusal(): Error | null;
  /** Asks the members that stop to stay until this work has ended. */
  finishing(work: Promise<unknown>): void;
}

/** By the nodes of a client, which the results of `withPrefix` share. */
const replicas = new WeakMap<object, OwnReplica>();

// oxlint-disable-next-line typescript/dot-notation -- The member is protected, to keep it out of the public API.
const nodesOf = (db: Client) => db['nodes'];

export function setOwnReplica(db: Client, replica: OwnReplica): void {
  replicas.set(nodesOf(db), replica);
}

/** undefined for the client of a cluster elsewhere. */
export function ownReplicaOf(db: Client): OwnReplica | undefined {
  return replicas.get(nodesOf(db));
}
