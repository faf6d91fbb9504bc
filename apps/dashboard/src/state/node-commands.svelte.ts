import type { ProcessAction } from '@quorate/contract';
import type { MachineCommand } from '../api/backend.js';
import { actOnItself, forceElection, takeSnapshot } from '../api/node-api.js';
import type { Address } from '../api/node-stream.js';
import { actOn, forgetNode } from '../api/supervisor-api.js';
import { noAddress, type Problem, problemOf } from '../api/failure.js';

/** What a node, or the supervisor for its process or machine, can do. */
export type NodeCommand = ProcessAction | MachineCommand | 'forget' | 'election' | 'snapshot';

/** For each node: the action that is running, and the error of the last one. */
export class NodeCommands {
  #pending = $state.raw<Readonly<Record<string, NodeCommand>>>({});
  #problems = $state.raw<Readonly<Record<string, Problem>>>({});

  constructor(
    readonly addressOf: (id: string) => Address | null,
    private readonly isSupervised: (id: string) => boolean,
  ) {}

  pending(id: string): NodeCommand | null {
    return this.#pending[id] ?? null;
  }

  /** The nodes with a pending command. A preview counts them as down, because the view does not show the effect yet. */
  get busyNodes(): string[] {
    return Object.keys(this.#pending);
  }

  /** The node works again, so an earlier error is outdated. */
  returned(id: string): void {
    this.#problems = without(this.#problems, id);
  }

  /** The error of the last action on this node; null if it succeeded. */
  problem(id: string): Problem | null {
    return this.#problems[id] ?? null;
  }

  /** Runs one action on a node. Ignored while another one runs there. */
  async perform(id: string, command: NodeCommand): Promise<void> {
    if (this.#pending[id]) return;
    this.#pending = { ...this.#pending, [id]: command };
    this.#problems = without(this.#problems, id);
    try {
      await this.#ask(id, command);
    } catch (error) {
      this.#problems = { ...this.#problems, [id]: problemOf(error, 'change') };
    } finally {
      this.#pending = without(this.#pending, id);
    }
  }

  async #ask(id: string, command: NodeCommand): Promise<unknown> {
    if (command === 'forget') return forgetNode(id);
    if (command === 'election') return forceElection(this.#address(id));
    if (command === 'snapshot') return takeSnapshot(this.#address(id));
    const isOwn = (command === 'kill' || command === 'restart') && !this.isSupervised(id);
    return isOwn ? actOnItself(this.#address(id), command) : actOn(id, command);
  }

  #address(id: string): Address {
    const node = this.addressOf(id);
    if (!node) throw noAddress(id);
    return node;
  }
}

function without<T>(record: Readonly<Record<string, T>>, key: string): Record<string, T> {
  return Object.fromEntries(Object.entries(record).filter(([name]) => name !== key));
}
