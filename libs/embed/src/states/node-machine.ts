import { type CommandEffect, quotaAdvice, sizeText } from '@quorate/contract';
import { type KvResult, KvStateMachine } from '@quorate/kv';
import {
  type Command,
  type Configuration,
  RaftError,
  type RaftExtensions,
  type RaftNode,
  type Restoration,
  type StateMachine,
} from '@quorate/raft';
import { joinExtensions } from '@quorate/raft/internals';
import {
  type AttachOptions,
  firstActionOf,
  NamedStates,
  type StateSummary,
  type TypedResult,
  typedResultBytes,
} from '@quorate/typed/internals';

/** A new way of counting waits while it would take the store above this share of its quota. */
const recountShare = 0.9;

/** A command of the store gets a `KvResult`. */
export type NodeResult = KvResult | TypedResult;

export interface NodeMachineOptions {
  /** The name under which the state of a volume of `replicate` continues. */
  readonly formerState?: string | undefined;
}

/** The state machine of every node: the key-value store and the named states, with one log and one quota. */
export class NodeMachine implements StateMachine<NodeResult> {
  /** An extension that both the store and the states need is a member of this class, which comes first. */
  readonly raftExtensions: RaftExtensions<NodeResult>;
  readonly hasImmutableResults = true;
  readonly hasStableSnapshots = true;
  readonly store = new KvStateMachine();
  readonly features: readonly string[];
  /** The quota for which this node has room. It differs between members, so it must decide no result of a command. */
  ownQuota: { readonly bytes: number } = { bytes: Infinity };
  readonly #states: NamedStates;
  #actionWatcher: ((action: string) => void) | null = null;

  /**
   * @param states instances of classes that extend `Replicated()`, by their names. The node holds all others, too.
   * @throws RaftError `invalid-argument`; TypeError for an instance of another class
   */
  constructor(
    states: Readonly<Record<string, object>> = {},
    { formerState }: NodeMachineOptions = {},
  ) {
    const { store } = this;
    this.#states = new NamedStates(states, formerState, {
      snapshot: () => store.snapshot(),
      restore: () => store.restore(),
      refusalOfGrowth: (state, addedBytes) => this.#refusalOfGrowth(state, addedBytes),
      ownRefusalOfGrowth: (state, addedBytes) => this.#ownRefusalOfGrowth(state, addedBytes),
      limitBytes: () => this.#ownLimitBytes,
      holds: (fence) => store.store.locks.holds(fence),
      counted: (bytes) => store.statesCounted(bytes),
    });
    this.features = [...store.features, ...this.#states.features];
    this.raftExtensions = joinExtensions<NodeResult>(this, this.#states, store);
  }

  /** Call this after `RaftNode.open`. It makes the states usable. */
  attach(node: RaftNode<unknown>, options?: AttachOptions): void {
    this.#states.attach(node, options);
  }

  /** All states that the log has brought, with or without their code. */
  get states(): StateSummary[] {
    return this.#states.summaries();
  }

  /**
   * Why a state is not ready, such as a migration that has failed. It is for the readiness of an application. That of the
   * node leaves it out, because the store and the other states still work.
   */
  get unreadinessOfStates(): string | null {
    return this.#states.unreadinessOfStates;
  }

  get warnings(): string[] {
    return this.features
      .filter((feature) => this.postpones(feature))
      .map(
        (feature) =>
          `the feature ${feature} stays disabled: it counts typed state more exactly, and the store would then use over ${100 * recountShare} % of its quota. ` +
          'Remove data, or give the members more memory or a higher QUORATE_QUOTA. The cluster then enables it.',
      );
  }

  /** Names the first action of each change that a state accepts from now on. null ends that. */
  watchActions(watcher: ((action: string) => void) | null): void {
    this.#actionWatcher = watcher;
  }

  apply(command: Command): NodeResult {
    const result = this.#states.apply(command);
    if (result === null) return this.store.apply(command);
    if (result === 'full') this.store.counts.quotaRefusals++;
    const effect = this.#effectOf(command.index, result);
    if (effect !== null) this.store.recentEffects.add(command.index, effect);
    if (this.#actionWatcher && effect?.changed) {
      const action = firstActionOf(command.data);
      if (action !== null) this.#actionWatcher(action);
    }
    return result;
  }

  snapshot(): Iterable<Uint8Array> {
    return this.#states.snapshot();
  }

  restore(): Restoration {
    return this.#states.restore();
  }

  configurationApplied(configuration: Configuration): void {
    this.store.configurationApplied(configuration);
    this.#states.configurationApplied(configuration);
  }

  postpones(feature: string): boolean {
    const growth = this.#states.growthBy(feature);
    return growth > 0 && this.store.quota.usedBytes + growth > recountShare * this.#ownLimitBytes;
  }

  resultBytes(result: NodeResult): number {
    return isOfState(result) ? typedResultBytes(result) : this.store.resultBytes(result);
  }

  /** null for an accepted command that is no whole change, such as a request for a turn. */
  #effectOf(index: number, result: TypedResult): CommandEffect | null {
    if (result === 'full') return { changed: false, reason: 'quota-exceeded' };
    if (result === false) return { changed: false, reason: 'outdated' };
    return this.#states.changedAt === index ? { changed: true } : null;
  }

  /** The configuration lacks this node's quota after a restore, and may have an earlier one after a restart. */
  get #ownLimitBytes(): number {
    return Math.min(this.store.clusterQuota.bytes, this.ownQuota.bytes);
  }

  #ownRefusalOfGrowth(state: string, addedBytes: number): RaftError | null {
    const { bytes } = this.ownQuota;
    if (bytes >= this.store.clusterQuota.bytes || addedBytes <= 0) return null;
    const { usedBytes } = this.store.quota;
    if (usedBytes + addedBytes <= bytes) return null;
    return quotaExceeded(
      `the heap of this replica has capacity for a store of ${sizeText(bytes)}. The store uses ${sizeText(usedBytes)}, and this change of the state ` +
        `'${state}' needs ${sizeText(addedBytes)} more. Nothing was changed. Call the action at another replica, or free or enlarge this heap.`,
    );
  }

  #refusalOfGrowth(state: string, addedBytes: number): RaftError | null {
    const quota = this.store.store.refusalOfGrowth(addedBytes)?.quota;
    if (quota === undefined) return null;
    return quotaExceeded(
      `the store is full: it uses ${sizeText(quota.used)} of ${sizeText(quota.limit)}, and this change of the state ` +
        `'${state}' needs ${sizeText(addedBytes)} more. Nothing was changed. Remove keys or data of a state to free space. ` +
        quotaAdvice(this.store.clusterQuota.cause),
    );
  }
}

function quotaExceeded(message: string): RaftError {
  return new RaftError('quota-exceeded', message, { outcome: 'not-applied', retryable: false });
}

function isOfState(result: NodeResult): result is TypedResult {
  return typeof result !== 'object' || Array.isArray(result);
}
