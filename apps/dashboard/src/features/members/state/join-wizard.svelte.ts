import { createContext } from 'svelte';
import type { Probed } from '@quorate/contract';
import { probe } from '../../../api/node-api.js';
import type { Address } from '../../../api/node-stream.js';
import { addNode } from '../../../api/supervisor-api.js';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import { noMemberUp, type Problem, problemOf } from '../../../api/failure.js';
import { pageTime } from '../../../state/page-clock.js';
import { memberToAsk, peerAddress } from '../logic/candidates.js';
import type { Membership } from '../membership.svelte.js';

/** The page waits this long for a new process to answer, ms. */
const reachableWithinMs = 20_000;
const pollMs = 100;

/** The node that is being added. */
export interface NewNode {
  /** Where its peers reach it, `host:port`; null while its process is being started. */
  readonly address: string | null;
  /** The member that checks whether the node can be reached. */
  readonly via: string | null;
  /** The node that answers there; null until one does. */
  readonly probed: Probed | null;
  readonly problem: Problem | null;
}

interface ClusterAccess {
  /** The cluster now. */
  readonly present: ClusterView;
  /** Whether a node answers this page. */
  readonly isLive: (id: string) => boolean;
  readonly addressOf: (id: string) => Address | null;
}

/** Adds one node at a time: checks which node answers at the address, then joins it. */
export class JoinWizard {
  #newNode = $state.raw<NewNode | null>(null);
  /** Increases with each start, so that results of earlier attempts are ignored. */
  #attempt = 0;
  #isAdding = $state(false);

  constructor(
    readonly cluster: ClusterAccess,
    readonly membership: Membership,
  ) {}

  get newNode(): NewNode | null {
    return this.#newNode;
  }

  /** Whether `startAndJoin` is running. */
  get isAdding(): boolean {
    return this.#isAdding;
  }

  /** All steps at once: starts a new node, and adds it as a future voter. */
  async startAndJoin(onFailure: (problem: Problem) => void): Promise<void> {
    this.#isAdding = true;
    await this.startNew();
    const problem = this.#newNode?.problem;
    if (problem) onFailure(problem);
    else await this.join(false);
    this.reset();
    this.#isAdding = false;
  }

  reset(): void {
    this.#attempt += 1;
    this.#newNode = null;
  }

  /** Starts a new node process and checks whether the members can reach it. */
  async startNew(): Promise<void> {
    const attempt = this.#begin(null);
    try {
      const { id, raftPort } = await addNode();
      await this.#untilLive(id);
      if (attempt === this.#attempt) await this.check(peerAddress(raftPort, this.cluster.present));
    } catch (error) {
      this.#update(attempt, { problem: problemOf(error, 'change') });
    }
  }

  /** Asks a member which node answers at an address. */
  async check(address: string): Promise<void> {
    const attempt = this.#begin(address);
    const via = memberToAsk(this.cluster.present);
    this.#update(attempt, { via });
    try {
      const member = via === null ? null : this.cluster.addressOf(via);
      if (!member) throw noMemberUp();
      this.#update(attempt, { probed: await probe(member, address) });
    } catch (error) {
      this.#update(attempt, { problem: problemOf(error, 'read') });
    }
  }

  /** Asks the cluster to add the node that answers there. */
  async join(learner: boolean): Promise<void> {
    const { address, probed } = this.#newNode ?? {};
    if (!address || !probed) return;
    const change = { type: 'add', id: probed.id, address } as const;
    await this.membership.change([learner ? { ...change, learner } : change]);
  }

  #begin(address: string | null): number {
    this.reset();
    this.#newNode = { address, via: null, probed: null, problem: null };
    return this.#attempt;
  }

  #update(attempt: number, changes: Partial<NewNode>): void {
    if (attempt !== this.#attempt || !this.#newNode) return;
    this.#newNode = { ...this.#newNode, ...changes };
  }

  async #untilLive(id: string): Promise<void> {
    const deadline = pageTime() + reachableWithinMs;
    while (!this.cluster.isLive(id)) {
      if (pageTime() > deadline) {
        throw new Error(`${id} was started but does not answer. Its page shows its last lines.`);
      }
      await new Promise((resolve) => setTimeout(resolve, pollMs));
    }
  }
}

export const [useJoinWizard, provideJoinWizard] = createContext<JoinWizard>();
