import type { ClusterAnswer, ClusterRequest } from '../protocol.js';
import type { Machine } from './machine.js';
import { NodeRequests } from './node-requests.js';
import type { Simulation } from './simulation.js';
import { answerSupervisor } from './supervisor-requests.js';

/** How long a page waits for a node that does not answer, ms of the cluster's time. */
const patienceMs = 10_000;

/** Answers what a page asks of the nodes of a simulation and of their supervisor. */
export class ClusterRequests {
  private readonly nodes = new NodeRequests((id) => this.simulation.machine(id)?.node ?? null);

  constructor(private readonly simulation: Simulation) {}

  /** See `Run`. */
  async answer(request: ClusterRequest): Promise<ClusterAnswer | null> {
    const { node } = request;
    if (node === null) return answerSupervisor(this.simulation, request);
    const machine = this.simulation.machine(node);
    if (!machine?.node || !(await this.isAwake(machine))) return null;
    return this.nodes.answer(machine.node, request);
  }

  /** A paused process answers when it is resumed, if the page still waits then. */
  private isAwake(machine: Machine): Promise<boolean> {
    const { timeline } = this.simulation;
    return new Promise((resolve) => {
      machine.enter(() => resolve(true));
      timeline.after(patienceMs, () => {
        timeline.expectPromises();
        resolve(false);
      });
    });
  }
}
