import { createContext } from 'svelte';
import type { MemberChange, Written } from '@quorate/contract';
import { bootstrap, changeMembers, transferLeadership } from '../../api/node-api.js';
import type { Address } from '../../api/node-streams.js';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import { nobodyToAsk, type Problem, problemOf } from '../../api/failure.js';
import { configurationIndex, memberToAsk } from './logic/candidates.js';
import { type GivenOrder, type Order, type OrderPart, partsFor } from './order.js';

/** Changes shown at most. */
const keptOrders = 6;

interface Surroundings {
  /** The cluster now. */
  readonly present: ClusterView;
  readonly addressOf: (id: string) => Address | null;
}

/** Membership changes and leadership transfers requested from this page. */
export class Membership {
  #orders = $state.raw<readonly GivenOrder[]>([]);
  #keys = 0;

  constructor(
    readonly around: Surroundings,
    readonly onFailure: (problem: Problem) => void = () => undefined,
  ) {}

  /** The newest first. */
  get orders(): readonly GivenOrder[] {
    return this.#orders;
  }

  /** The latest change that affects a node; null if there is none. */
  about(id: string): GivenOrder | null {
    return this.#orders.find(({ order }) => partsFor(id, order).length > 0) ?? null;
  }

  /** Whether such a change of this node is waiting for its answer. */
  isPending(part: OrderPart, id: string): boolean {
    return this.#orders.some(
      ({ order, answered }) => !answered && partsFor(id, order).includes(part),
    );
  }

  /** @param expectedIndex of the configuration that the user saw */
  change(changes: readonly MemberChange[], expectedIndex?: number): Promise<void> {
    return this.#give({ kind: 'change', changes }, (member) =>
      changeMembers(member, {
        changes: [...changes],
        ...(expectedIndex === undefined ? {} : { expectedIndex }),
      }),
    );
  }

  transfer(to: string): Promise<void> {
    return this.#give({ kind: 'transfer', to }, (member) =>
      transferLeadership(member, to).then(() => null),
    );
  }

  /** Makes a blank node the first member of a new cluster. */
  bootstrap(id: string): Promise<void> {
    return this.#give({ kind: 'bootstrap', id }, (node) => bootstrap(node).then(() => null), id);
  }

  /** Removes an answered change from the list. */
  dismiss(key: number): void {
    this.#orders = this.#orders.filter((order) => order.key !== key || !order.answered);
  }

  async #give(
    order: Order,
    ask: (member: Address) => Promise<Written | null>,
    whom = memberToAsk(this.around.present),
  ): Promise<void> {
    const key = ++this.#keys;
    const since = configurationIndex(this.around.present) ?? 0;
    const open = { key, order, via: whom, since, answered: false, written: null, problem: null };
    this.#orders = [open, ...this.#orders].slice(0, keptOrders);
    try {
      const member = whom === null ? null : this.around.addressOf(whom);
      if (!member) throw nobodyToAsk();
      this.#answer(key, { written: await ask(member) });
    } catch (error) {
      const problem = problemOf(error, 'change');
      this.#answer(key, { problem });
      this.onFailure(problem);
    }
  }

  #answer(key: number, answer: Partial<GivenOrder>): void {
    this.#orders = this.#orders.map((order) =>
      order.key === key ? { ...order, ...answer, answered: true } : order,
    );
  }
}

export const [useMembership, provideMembership] = createContext<Membership>();
