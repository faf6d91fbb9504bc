import type { Fault, FaultList, FaultRequest } from '@quorate/contract';
import { badRequest, errorBody, HttpError } from '@quorate/http';
import type { Faults } from '@quorate/raft/internals';

/** Injects faults between a node and its peers. */
export class FaultsService {
  /** @param injector null if fault injection is off. Every method then throws HttpError 404 */
  constructor(
    private readonly nodeId: string,
    private readonly injector: Faults | null,
  ) {}

  list(): FaultList {
    return { faults: [...this.#faults.list()] };
  }

  inject(fault: FaultRequest): Fault {
    const faults = this.#faults;
    if (fault.peer === this.nodeId) {
      throw badRequest(`peer='${fault.peer}' is this node. A fault needs another node.`);
    }
    return faults.inject(fault);
  }

  heal(id: string): FaultList {
    if (this.#faults.heal(id)) return this.list();
    const message = `This node has no active fault '${id}'. It was healed, or it has expired.`;
    throw new HttpError(404, errorBody('fault-not-found', message));
  }

  /** Heals the faults of all owners. */
  healAll(): FaultList {
    this.#faults.healAll();
    return this.list();
  }

  get #faults(): Faults {
    if (this.injector !== null) return this.injector;
    const message = `Fault injection is disabled on ${this.nodeId}. Start the node with QUORATE_CHAOS=on.`;
    throw new HttpError(404, errorBody('chaos-off', message));
  }
}
