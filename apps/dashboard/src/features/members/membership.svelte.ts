import { createContext } from 'svelte';
import type { MemberChange, Written } from '@quorate/contract';
import { bootstrap, changeMembers, transferLeadership } from '../../api/node-api.js';
import type { Address } from '../../api/node-stream.js';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import { noMemberUp, type Problem, problemOf } from '../../api/failure.js';
import { configurationIndex, memberToAsk } from './logic/candidates.js';
import {
  type SentRequest,
  type MembershipRequest,
  type Operation,
  operationsOn,
} from './logic/request.js';

/** Changes shown at most. */
const maxRequests = 6;

interface ClusterAccess {
  /** The cluster now. */
  readonly present: ClusterView;
  readonly addressOf: (id: string) => Address | null;
}

/** Membership changes and leadership transfers requested from this page. */
export class Membership {
  #requests = $state.raw<readonly SentRequest[]>([]);
  #keys = 0;

  constructor(
    readonly cluster: ClusterAccess,
    readonly onFailure: (problem: Problem) => void = () => undefined,
  ) {}

  /** The newest first. */
  get requests(): readonly SentRequest[] {
    return this.#requests;
  }

  /** Whether such a change of this node is waiting for its answer. */
  isPending(part: Operation, id: string): boolean {
    return this.#requests.some(
      ({ request, answered }) => !answered && operationsOn(id, request).includes(part),
    );
  }

  /** @param expectedIndex of the configuration that the user saw */
  change(changes: readonly MemberChange[], expectedIndex?: number): Promise<void> {
    return this.#send({ kind: 'change', changes }, (member) =>
      changeMembers(member, changes, expectedIndex),
    );
  }

  transfer(to: string): Promise<void> {
    return this.#send({ kind: 'transfer', to }, (member) =>
      transferLeadership(member, to).then(() => null),
    );
  }

  /** Makes a blank node the first member of a new cluster. */
  bootstrap(id: string): Promise<void> {
    return this.#send({ kind: 'bootstrap', id }, (node) => bootstrap(node).then(() => null), id);
  }

  /** Removes an answered change from the list. */
  dismiss(key: number): void {
    this.#requests = this.#requests.filter((request) => request.key !== key || !request.answered);
  }

  async #send(
    request: MembershipRequest,
    ask: (member: Address) => Promise<Written | null>,
    receiver = memberToAsk(this.cluster.present),
  ): Promise<void> {
    const key = ++this.#keys;
    const since = configurationIndex(this.cluster.present) ?? 0;
    const open = { key, request, since, answered: false, written: null, problem: null };
    this.#requests = [open, ...this.#requests].slice(0, maxRequests);
    try {
      const member = receiver === null ? null : this.cluster.addressOf(receiver);
      if (!member) throw noMemberUp();
      this.#answer(key, { written: await ask(member) });
    } catch (error) {
      const problem = problemOf(error, 'change');
      this.#answer(key, { problem });
      this.onFailure(problem);
    }
  }

  #answer(key: number, answer: Partial<SentRequest>): void {
    this.#requests = this.#requests.map((request) =>
      request.key === key ? { ...request, ...answer, answered: true } : request,
    );
  }
}

export const [useMembership, provideMembership] = createContext<Membership>();
