import { createContext } from 'svelte';
import { QuorateError } from '@quorate/client';
import type { Address } from '../../../api/node-stream.js';
import { healAllFaults, healFault, injectFault } from './fault-api.js';
import { backend } from '../../../api/backend.js';
import { place, takesFaults } from '../logic/plan.js';
import { anonymous } from '../../../history/faults/owner.js';
import { type ActiveFault, activeFaults } from '../../../history/faults/active-faults.js';
import { isSameLink, type LinkRule } from '../../../history/faults/link-directions.js';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import { noAddress, type Problem, problemOf } from '../../../api/failure.js';
import type { SettingsStorage } from '../../../state/preferences.svelte.js';

/** Selectable times after which a fault heals automatically, seconds. */
export const ttls = [10, 30, 60, 300, 900] as const;
const defaultTtl = 60;
const longestTtlMs = 3_600_000;

interface ClusterAccess {
  readonly present: ClusterView;
  readonly addressOf: (id: string) => Address | null;
}

/**
 * Injects and heals faults from this page. Only the nodes report which faults are in force; this
 * class does not assume it.
 */
export class FaultInjector {
  #pending = $state.raw<readonly string[]>([]);
  /** Why the last action failed; null if it did not. */
  problem = $state.raw<Problem | null>(null);
  #ttl = $state<number>(defaultTtl);

  constructor(
    readonly cluster: ClusterAccess,
    readonly storage: SettingsStorage | null,
  ) {
    const ttl = Number(storage?.getItem('quorate.fault-ttl'));
    this.#ttl = ttls.find((one) => one === ttl) ?? defaultTtl;
  }

  /** Whether the action with this id is running. */
  isPending(id: string): boolean {
    return this.#pending.includes(id);
  }

  /** Seconds until faults of this page heal automatically. */
  get ttl(): number {
    return this.#ttl;
  }

  set ttl(seconds: number) {
    this.#ttl = seconds;
    this.storage?.setItem('quorate.fault-ttl', String(seconds));
  }

  /** Injects faults. A new fault replaces the earlier one of the same link. */
  async inject(id: string, rules: readonly LinkRule[]): Promise<void> {
    const view = this.cluster.present;
    const ttlMs = backend().isSimulated ? longestTtlMs : this.#ttl * 1_000;
    const replaced = activeFaults(view).filter(({ links }) =>
      links.every((link) => rules.some((rule) => isSameLink(rule, link))),
    );
    const injections = place(rules, view).placements.map(({ node, request }) =>
      this.#at(node, (address) => injectFault(address, { ...request, owner: anonymous, ttlMs })),
    );
    await this.#track(id, injections);
    // Heal the replaced faults only after all new ones are in force.
    if (!this.problem) await this.heal(id, replaced);
  }

  async heal(id: string, faults: readonly ActiveFault[]): Promise<void> {
    await this.#track(
      id,
      faults.map((fault) => this.#at(fault.at, (address) => healFault(address, fault.id))),
    );
  }

  /** Heals all faults on every node, also those that this page does not know. A fault that remains is a problem. */
  async healAll(id: string): Promise<void> {
    const { present } = this.cluster;
    const withFaults = activeFaults(present).map(({ at }) => at);
    const nodes = present.nodes.filter((node) => takesFaults(node) || withFaults.includes(node.id));
    await this.#track(
      id,
      nodes.map((node) => this.#at(node.id, healAllFaults)),
    );
  }

  async #at(node: string, ask: (address: Address) => Promise<unknown>): Promise<unknown> {
    if (
      this.cluster.present.nodes.some(({ id, liveness }) => id === node && liveness === 'paused')
    ) {
      const message = `${node} is paused, so its faults remain. Resume it, and heal again. Nothing was changed at ${node}.`;
      throw new QuorateError('paused', message, { outcome: 'not-applied' });
    }
    const address = this.cluster.addressOf(node);
    if (!address) throw noAddress(node);
    return ask(address);
  }

  async #track(id: string, asked: readonly Promise<unknown>[]): Promise<void> {
    this.#pending = [...this.#pending, id];
    this.problem = null;
    const settled = await Promise.allSettled(asked);
    const failed = settled.find((one) => one.status === 'rejected');
    if (failed) this.problem = problemOf(failed.reason, 'change');
    this.#pending = this.#pending.filter((one) => one !== id);
  }
}

export const [useFaultInjector, provideFaultInjector] = createContext<FaultInjector>();
