import type { NodeStatus, TransferQuery } from '@quorate/contract';
import { parseQuery } from '@quorate/http';
import type { RaftError } from '@quorate/raft';
import { createServices, route, type Services } from '@quorate/services';
import type { ClusterAnswer, ClusterRequest } from '../protocol.js';
import { json } from './messages.js';
import type { RunningNode } from './running-node.js';

/** Passes the requests of a dashboard to the router of a node. */
export class NodeRequests {
  readonly #services = new WeakMap<RunningNode, Services>();

  /** @param nodeOf finds a running node by its id */
  constructor(private readonly nodeOf: (id: string) => RunningNode | null) {}

  /** @throws the errors of the library, and HttpError */
  async answer(node: RunningNode, request: ClusterRequest): Promise<ClusterAnswer> {
    const [path = ''] = request.path.split('?', 1);
    const query = parseQuery(request.path.slice(path.length + 1));
    // There are no tokens. A replay cannot know when a client has left, so it abandons no request.
    const context = { caller: undefined, headers: request.headers, askLeader: this.#askLeader };
    const answer = await route(this.#servicesOf(node), context, { ...request, path, query });
    if ('body' in answer) return answer;
    const { status, headers, body } = json(answer.json, answer.status);
    return { status, headers: { ...headers, ...answer.headers }, body };
  }

  readonly #askLeader = (refusal: RaftError, query: TransferQuery): Promise<NodeStatus> => {
    const leader = refusal.leader && this.nodeOf(refusal.leader.id);
    if (leader === null) throw refusal;
    const { leadership } = this.#servicesOf(leader);
    return leadership.transfer({ ...query, forward: false }, (again) => Promise.reject(again));
  };

  /** The first request to a node creates its services, which does not change the run. */
  #servicesOf(node: RunningNode): Services {
    const { raft, store, trace, faults } = node;
    const host = { trace, faults, timing: raft.status.timing, status: () => node.status };
    const services = this.#services.get(node) ?? createServices(raft, store, host);
    this.#services.set(node, services);
    return services;
  }
}
