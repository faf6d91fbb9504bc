import type { RaftStatus } from '@quorate/raft';

/**
 * Most restarts are over within this time, so they cause no requests of clients. A longer time
 * would delay the clients' move to a member that has been recovered as a new cluster.
 */
const graceMs = 6000;

/** Finds the members to which this node has had no connection for longer than a restart takes. */
export class UnreachableMembers {
  /** When each member was first seen without a connection. */
  #since = new Map<string, number>();

  constructor(private readonly connections: () => RaftStatus['connections']) {}

  /**
   * Returns their ids. Only calls observe the connections, so a member that was connected only
   * between two calls counts as unreachable for that time.
   */
  list(): string[] {
    const now = performance.now();
    const lost = this.connections().filter(({ connected }) => !connected);
    this.#since = new Map(lost.map(({ id }) => [id, this.#since.get(id) ?? now]));
    return [...this.#since].flatMap(([id, since]) => (now - since >= graceMs ? id : []));
  }
}
