import { createContext } from 'svelte';
import { SvelteSet } from 'svelte/reactivity';
import { QuorateError } from '@quorate/client';
import type { MemberChange } from '@quorate/contract';
import { noAddress, noMemberUp, type Problem, problemOf } from '../../api/failure.js';
import { bootstrap, changeMembers, probe, transferLeadership } from '../../api/node-api.js';
import type { Address } from '../../api/node-stream.js';
import { tabStorage } from '../../api/storage.js';
import { actOn, addNode, forgetNode, recoverCluster } from '../../api/supervisor-api.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import { pageTime } from '../../state/page-clock.js';
import { memberToAsk, peerAddress, whyNotJoin } from './logic/candidates.js';
import { RepairPlan } from './logic/repair-plan.js';

/** The page waits this long for a new process to answer, ms. */
const reachableWithinMs = 20_000;
const pollMs = 100;
const repairKey = 'quorate.repair';

type Operation = MemberChange['type'] | 'transfer' | 'bootstrap';
/** An operation on a node, the start of a new node, or a recovery. */
type Request = `${Operation}:${string}` | 'start' | 'recover';

/** Asks the cluster to change its members or its leader. The nodes' reports show the result. */
export class Membership {
  readonly #pending = new SvelteSet<Request>();

  #repair = $state.raw(
    RepairPlan.safeParse(JSON.parse(tabStorage()?.getItem(repairKey) ?? 'null')).data ?? null,
  );
  #withdrawRefusal: (() => void) | undefined;

  /** @param onFailure shows a problem, and returns a function that withdraws it */
  constructor(
    private readonly cluster: Pick<Cluster, 'present' | 'addressOf' | 'isLive'>,
    private readonly onFailure: (problem: Problem) => () => void,
  ) {}

  /** Whether such a change of this node is waiting for its answer. */
  isPending(operation: Operation, id: string): boolean {
    return this.#pending.has(`${operation}:${id}`);
  }

  get isStartingNode(): boolean {
    return this.#pending.has('start');
  }

  /**
   * @param expectedIndex of the configuration that the user saw
   * @param deletesNode stops the local process and deletes its data, but only after the change has committed
   */
  change(
    change: MemberChange,
    expectedIndex?: number,
    { deletesNode = false } = {},
  ): Promise<void> {
    return this.#perform(`${change.type}:${change.id}`, async () => {
      await changeMembers(this.#member(), [change], expectedIndex);
      if (!deletesNode) return;
      await actOn(change.id, 'stop');
      await forgetNode(change.id);
    });
  }

  transfer(to: string): Promise<void> {
    return this.#perform(`transfer:${to}`, () => transferLeadership(this.#member(), to));
  }

  /** Makes a blank node the first member of a new cluster. */
  bootstrap(id: string): Promise<void> {
    return this.#perform(`bootstrap:${id}`, () => {
      const node = this.cluster.addressOf(id);
      if (!node) throw noAddress(id);
      return bootstrap(node);
    });
  }

  /** Starts one more process of the local cluster, and adds it. */
  startNode(): Promise<void> {
    return this.#perform('start', async () => {
      const { id, raftPort } = await addNode();
      await this.#untilLive(id);
      await this.change({ type: 'add', id, address: peerAddress(raftPort, this.cluster.present) });
    });
  }

  get isRecovering(): boolean {
    return this.#pending.has('recover');
  }

  /** The banner follows a recovery that has begun. A refusal is shown until the next attempt. */
  recover(): Promise<void> {
    this.#withdrawRefusal?.();
    return this.#perform('recover', () =>
      recoverCluster().catch((error: unknown) => {
        const problem = problemOf(error, 'change');
        if (problem.outcome === 'not-applied') this.#withdrawRefusal = this.onFailure(problem);
      }),
    );
  }

  /** The manual repair that the user follows. It outlasts its dialog, and a reload of the page. */
  get repair(): RepairPlan | null {
    return this.#repair;
  }

  set repair(plan: RepairPlan | null) {
    this.#repair = plan;
    tabStorage()?.setItem(repairKey, JSON.stringify(plan));
  }

  /** Adds the node that answers at a peer address. The caller shows a failure. */
  async addAt(address: string): Promise<void> {
    const probed = await probe(this.#member(), address);
    const reason = whyNotJoin(probed, address, this.cluster.present);
    if (reason !== null) throw new QuorateError('peer-mismatch', reason);
    await changeMembers(this.#member(), [{ type: 'add', id: probed.id, address }]);
  }

  async #perform(key: Request, work: () => Promise<unknown>): Promise<void> {
    this.#pending.add(key);
    try {
      await work();
    } catch (error) {
      this.onFailure(problemOf(error, 'change'));
    } finally {
      this.#pending.delete(key);
    }
  }

  #member(): Address {
    const id = memberToAsk(this.cluster.present);
    const member = id === null ? null : this.cluster.addressOf(id);
    if (!member) throw noMemberUp();
    return member;
  }

  async #untilLive(id: string): Promise<void> {
    const deadline = pageTime() + reachableWithinMs;
    while (!this.cluster.isLive(id)) {
      if (pageTime() > deadline) {
        throw new Error(`${id} was started but is not responding. Its page shows its log output.`);
      }
      await new Promise((resolve) => setTimeout(resolve, pollMs));
    }
  }
}

export const [useMembership, provideMembership] = createContext<Membership>();
