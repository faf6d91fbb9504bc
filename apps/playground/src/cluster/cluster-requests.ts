import type { ClusterAnswer, ClusterRequest } from '../protocol.js';
import type { Machine } from './machine.js';
import { json } from './messages.js';
import type { NodeRequests } from './node-requests.js';
import { answerSupervisor, type Fleet } from './supervisor-requests.js';

/** How long a page waits for a node that does not answer, ms of the cluster's time. */
const patienceMs = 10_000;

/** Whether a node answers this from what it has. That sends no message, so a run is the same with and without it. */
export function onlyObserves({ method, path }: ClusterRequest): boolean {
  const { pathname, searchParams } = new URL(path, 'http://node');
  const isLocalRead = searchParams.get('consistency') === 'local' && !searchParams.has('minIndex');
  const isReport = /^\/(api|log|status)\b/.test(pathname);
  return method === 'HEAD' || (method === 'GET' && (isLocalRead || isReport));
}

/** The only request to a node that a page sends by itself. */
const isProbe = ({ path }: ClusterRequest) => path === '/health/live';

/** Answers what a page asks of the nodes of a simulation and of their supervisor. */
export class ClusterRequests {
  #nodes: NodeRequests | null = null;

  constructor(private readonly simulation: Fleet) {}

  /** See `Run`. */
  async prepare(request?: ClusterRequest): Promise<void> {
    if (this.#nodes !== null || (request && (request.node === null || isProbe(request)))) return;
    const { NodeRequests } = await import('./node-requests.js');
    this.#nodes = new NodeRequests((id) => this.simulation.machine(id)?.node ?? null);
  }

  /** See `Run`. */
  async answer(request: ClusterRequest): Promise<ClusterAnswer | null> {
    const { node } = request;
    if (node === null) return answerSupervisor(this.simulation, request);
    const machine = this.simulation.machine(node);
    if (!machine?.node || !(await this.#isAwake(machine))) return null;
    if (isProbe(request)) return json({ status: 'ok' });
    if (this.#nodes === null) throw new Error('Call prepare() before the first request to a node.');
    return this.#nodes.answer(machine.node, request);
  }

  /** A paused process answers when it is resumed, if the page still waits then. */
  #isAwake(machine: Machine): Promise<boolean> {
    const { timeline } = this.simulation;
    return new Promise((resolve) => {
      machine.lifetime?.enter(() => resolve(true));
      timeline.after(patienceMs, () => {
        timeline.expectPromises();
        resolve(false);
      });
    });
  }
}
