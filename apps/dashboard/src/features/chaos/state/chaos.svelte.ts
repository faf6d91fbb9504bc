import { createContext } from 'svelte';
import { healAllFaults, healFault, injectFault } from './fault-api.js';
import type { Address } from '../../../api/node-streams.js';
import { place, takesFaults } from '../logic/plan.js';
import { anonymous } from '../../../history/faults/owner.js';
import { type StandingFault, standingFaults } from '../../../history/faults/standing-faults.js';
import { isSameWay, type LinkRule } from '../../../history/faults/ways.js';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import { noAddress, type Problem, problemOf } from '../../../api/failure.js';
import type { Memory } from '../../../state/preferences.svelte.js';

/** Selectable times after which a fault heals automatically, seconds. */
export const ttls = [10, 30, 60, 300, 900] as const;
const usualTtl = 60;
const maxOwner = 64;

interface Surroundings {
  readonly present: ClusterView;
  readonly addressOf: (id: string) => Address | null;
}

/**
 * Injects and heals faults from this page. Only the nodes report which faults are in force; this
 * class does not assume it.
 */
export class Chaos {
  #pending = $state.raw<readonly string[]>([]);
  #problems = $state.raw<readonly Problem[]>([]);
  #owner = $state('');
  #ttl = $state<number>(usualTtl);

  constructor(
    readonly around: Surroundings,
    readonly memory: Memory | null,
  ) {
    this.#owner = memory?.getItem('quorate.owner') ?? '';
    const ttl = Number(memory?.getItem('quorate.fault-ttl'));
    this.#ttl = ttls.find((one) => one === ttl) ?? usualTtl;
  }

  /** Whether the action with this id is running. */
  isPending(id: string): boolean {
    return this.#pending.includes(id);
  }

  /** The errors of the last action. */
  get problems(): readonly Problem[] {
    return this.#problems;
  }

  /** The user's name, shown to others beside the faults of this page. */
  get owner(): string {
    return this.#owner;
  }

  set owner(name: string) {
    this.#owner = name.slice(0, maxOwner);
    this.memory?.setItem('quorate.owner', this.#owner);
  }

  /** Seconds until faults of this page heal automatically. */
  get ttl(): number {
    return this.#ttl;
  }

  set ttl(seconds: number) {
    this.#ttl = seconds;
    this.memory?.setItem('quorate.fault-ttl', String(seconds));
  }

  /** Injects faults. A new fault replaces the earlier one of the same link. */
  async inject(id: string, rules: readonly LinkRule[]): Promise<void> {
    const view = this.around.present;
    const owner = this.#owner.trim() || anonymous;
    const ttlMs = this.#ttl * 1_000;
    const replaced = standingFaults(view).filter(({ ways }) =>
      ways.every((way) => rules.some((rule) => isSameWay(rule, way))),
    );
    const injections = place(rules, view).placements.map(({ node, request }) =>
      this.#at(node, (address) => injectFault(address, { ...request, owner, ttlMs })),
    );
    await this.#under(id, injections);
    // Heal the replaced faults only after all new ones are in force.
    if (this.#problems.length === 0) await this.heal(id, replaced);
  }

  async heal(id: string, faults: readonly StandingFault[]): Promise<void> {
    await this.#under(
      id,
      faults.map((fault) => this.#at(fault.at, (address) => healFault(address, fault.id))),
    );
  }

  /** Heals all faults on every node, also those that this page does not know. */
  async healAll(id: string): Promise<void> {
    const nodes = this.around.present.nodes.filter(takesFaults);
    await this.#under(
      id,
      nodes.map((node) => this.#at(node.id, healAllFaults)),
    );
  }

  async #at(node: string, ask: (address: Address) => Promise<unknown>): Promise<unknown> {
    const address = this.around.addressOf(node);
    if (!address) throw noAddress(node);
    return ask(address);
  }

  async #under(id: string, asked: readonly Promise<unknown>[]): Promise<void> {
    this.#pending = [...this.#pending, id];
    this.#problems = [];
    const settled = await Promise.allSettled(asked);
    this.#problems = settled.flatMap((one) =>
      one.status === 'rejected' ? [problemOf(one.reason, 'change')] : [],
    );
    this.#pending = this.#pending.filter((one) => one !== id);
  }
}

export const [useChaos, provideChaos] = createContext<Chaos>();
