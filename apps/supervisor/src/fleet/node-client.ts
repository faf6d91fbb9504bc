import { type Client, connectNode, QuorateError } from '@quorate/client';
import { NodeStatus } from '@quorate/contract';
import { z } from 'zod';
import type { ClientToken } from '@quorate/system';
import { SupervisorError } from '../errors.js';
import { fetchDirectly } from './direct-http.js';
import { loopback } from './ports.js';

/** The parts of a node's status that the supervisor uses. */
const Status = NodeStatus.pick({
  id: true,
  clusterId: true,
  role: true,
  leader: true,
  term: true,
  lastTerm: true,
  lastIndex: true,
  members: true,
  outgoing: true,
  configurationIndex: true,
  configurationCommitted: true,
  connections: true,
  removed: true,
});
export type Status = z.infer<typeof Status>;

const statusMs = 1000;

/** Sends the supervisor's requests to a node on this machine. */
export class NodeClient {
  readonly url: string;
  readonly #client: Client;

  constructor(
    readonly id: string,
    linkHost: string,
    httpPort: number,
    token: ClientToken,
  ) {
    this.url = `http://${linkHost}:${httpPort}`;
    this.#client = connectNode(`http://${loopback}:${httpPort}`, { token, fetch: fetchDirectly });
  }

  /**
   * Null if the node does not answer, or if another node answers on its port.
   * @throws SupervisorError if the node does not accept the token
   */
  async status(): Promise<Status | null> {
    try {
      const status = await this.#client.request({ path: '/status' }, Status, {
        timeoutMs: statusMs,
      });
      return status.id === this.id ? status : null;
    } catch (error) {
      // During a rotation, the next request has the new token.
      if (!(error instanceof QuorateError && error.status === 401) || error.retryable) return null;
      const message = `${this.id} needs a token with the role operator. Use --token-file or QUORATE_TOKEN.`;
      throw new SupervisorError('usage', message);
    }
  }

  /** Makes this node campaign now instead of after its election timeout. @throws QuorateError */
  async campaign(): Promise<void> {
    await this.#client.request({ method: 'POST', path: '/election' }, z.unknown());
  }

  /** Adds another node to this node's cluster. @throws QuorateError */
  async join(nodeId: string, raftPort: number, learner: boolean): Promise<void> {
    const query = { nodeId, raftPort, host: loopback, learner };
    await this.#client.request({ method: 'POST', path: '/join', query }, z.unknown());
  }

  /** Makes a voter of this node's cluster a learner. @throws QuorateError */
  async demote(id: string): Promise<void> {
    await this.#client.request({ method: 'POST', path: `/members/${id}/demote` }, z.unknown());
  }
}
