import type { Client } from '@quorate/client';
import { embed, type Embedded } from '@quorate/embed';
import type { Period, RaftNode } from '@quorate/raft';
import { mapFailures, nameOf, refusalOf } from '@quorate/typed/internals';
import { rethrowWithStatus } from '../http-exceptions.js';
import { forwarded } from '../check-options.js';
import type { StateClass, StoreOptions } from '../options.js';
import { Host } from './host.js';

type State = InstanceType<StateClass>;

/** A whole node in the process of the application. It is open before the providers that inject it are created. */
export class EmbeddedHost extends Host {
  readonly #states = new Map<StateClass, State>();
  #embedded: Embedded | null = null;

  constructor(
    private readonly options: StoreOptions,
    classes: readonly StateClass[],
  ) {
    super(options);
    for (const one of new Set(classes)) this.#states.set(one, instanceOf(one));
  }

  get db(): Client {
    return this.#running.db;
  }

  get node(): RaftNode<unknown> {
    return this.#running.node;
  }

  override get unreadiness(): string | null {
    return this.isStopping ? super.unreadiness : this.#running.unreadiness;
  }

  get #running(): Embedded {
    if (this.#embedded === null) throw new Error('The node is not open yet.');
    return this.#embedded;
  }

  async open(): Promise<void> {
    this.#embedded ??= await embed({
      logger: this.logger,
      volumeWaitMs: this.volumeWaitMs,
      ...forwarded('store', this.options),
      states: byName(this.#states),
    });
  }

  override announceStop(): void {
    super.announceStop();
    this.#embedded?.announceStop();
  }

  async close(timeoutMs: number): Promise<void> {
    await this.#embedded?.close({ timeoutMs });
  }

  override leave(close: () => unknown): Promise<void> {
    return this.#running.leave(close);
  }

  override stateOf(state: StateClass): State {
    const instance = this.#states.get(state);
    if (instance !== undefined) return instance;
    throw new Error(
      `${state.name} was loaded after the node had started. Also name it in RaftModule.forFeature of a module that is not lazy.`,
    );
  }

  /** A replica that cannot use one of its states leaves the run to another. */
  override async runOnce(period: Period, work: () => unknown): Promise<unknown> {
    for (const state of this.#states.values()) {
      const refusal = refusalOf(state);
      if (refusal !== null) throw refusal;
    }
    return super.runOnce(period, work);
  }
}

function instanceOf(State: StateClass): State {
  if (State.length > 0) {
    throw new TypeError(
      `The constructor of ${State.name} has parameters, but gets no arguments, because a state exists before all providers. Remove the parameters, and inject providers into a service that also injects ${State.name}.`,
    );
  }
  const state = new State();
  mapFailures(state, rethrowWithStatus);
  return state;
}

function byName(states: ReadonlyMap<StateClass, State>): Record<string, State> {
  const named = new Map<string, State>();
  for (const [State, state] of states) {
    const name = nameOf(state);
    if (name === null) {
      throw new TypeError(
        `${State.name} needs a name that stays the same in all releases: Replicated(initial, actions, { name: '…' }).`,
      );
    }
    if (named.has(name)) throw new TypeError(`Two states are named ${name}. Rename the new one.`);
    named.set(name, state);
  }
  return Object.fromEntries(named);
}
