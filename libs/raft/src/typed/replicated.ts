import type { LogIndex } from '../core/entry.js';
import { RaftError } from '../errors.js';
import { defaultTimeoutMs } from '../node/calls/caller.js';
import { schedulerOf, systemClock } from '../node/clock.js';
import { plainOptions } from '../node/mistakes.js';
import type { RaftNodeOptions, ReadOptions } from '../node/options.js';
import { RaftNode } from '../node/raft-node.js';
import { checkTimeout, must } from '../node/settings.js';
import { copy } from '../values/copy.js';
import { isScalar } from '../values/kinds.js';
import { ActionSender } from './action-sender.js';
import { initialCommand } from './commands.js';
import type { Listener } from './listeners.js';
import { type Action, type Definition, TypedMachine } from './typed-machine.js';

/** Functions that change the state in place. They are synchronous, and use only the state and their arguments. */
export type Actions<State> = Record<string, (state: State, ...args: never[]) => unknown>;

/** The arguments of an action after the state. */
export type ActionArguments<A> = A extends (state: never, ...args: infer Args) => unknown
  ? Args
  : never;

/** What an action returns. */
export type ActionResult<A> = A extends (...args: never[]) => infer Result ? Result : never;

/**
 * One method for each action. It resolves with a copy of the result when this replica has applied the action. It rejects
 * with a RaftError: `command-failed` if the action threw, `older-member` if a member lacks it.
 */
export type ActionMethods<A> = {
  readonly [Name in keyof A]: (...args: ActionArguments<A[Name]>) => Promise<ActionResult<A[Name]>>;
};

/** An action that has changed the state. `action` is null when a snapshot has replaced the whole state. */
export type StateChange<A> =
  | { readonly action: null }
  | {
      [Name in keyof A]: {
        readonly action: Name;
        readonly args: ActionArguments<A[Name]>;
        readonly result: ActionResult<A[Name]>;
        /** Several actions can share one log entry. */
        readonly index: LogIndex;
      };
    }[keyof A];

/** What typed state offers beside its actions. */
export interface ReplicatedState<State = unknown, A = unknown> {
  /** Resolves with a copy of what `query` returns. By default it sees every action that has ended, at any replica. */
  read<T>(query: (state: State) => T, options?: ReadOptions): Promise<T>;
  /** Reports each change at this replica, also those that a restart applies again. Returns a function that ends this. */
  onChange(listener: (change: StateChange<A>) => unknown): () => void;
  /** The actions with an idempotency key, for callers that repeat a request: see `ProposeOptions.key`. */
  withKey(key: string | undefined): ActionMethods<A>;
}

/** The class that `Replicated` returns. */
export type ReplicatedClass<State, A> = new () => ReplicatedState<State, A> & ActionMethods<A>;

/** The options of a node with typed state. `fromEnvironment` and `inMemory` return the required ones. */
export interface ReplicateOptions extends Omit<
  RaftNodeOptions<unknown>,
  'stateMachine' | 'results' | 'failedCommands'
> {
  /** How long an action or a read is tried. An action that waits behind others can take twice as long. Default 5000. */
  readonly timeoutMs?: number;
}

/** A method `then` would make the state look like a promise. */
const reservedNames = ['read', 'onChange', 'withKey', 'then', 'constructor'];

// Outside of the instances, so that actions and subclasses can use all other names.
const machines = new WeakMap<object, TypedMachine>();
const senders = new WeakMap<object, ActionSender | 'opening'>();

/**
 * Returns a class for replicated state, with one async method for each action. Pass an instance to `replicate`.
 * @throws RaftError `invalid-argument`
 */
export function Replicated<State extends object, A extends Actions<State>>(
  initial: State,
  actions: A,
): ReplicatedClass<State, A> {
  const definition = definitionOf(initial, actions);
  const names = [...definition.actions.keys()];

  class TypedState {
    constructor() {
      machines.set(this, new TypedMachine(definition));
    }

    read(query: (state: unknown) => unknown, options?: ReadOptions) {
      return withSender(this, ({ node, timeoutMs }) =>
        node.read(() => machineOf(this).query(query), { timeoutMs, ...options }),
      );
    }

    onChange(listener: Listener) {
      return machineOf(this).listeners.add(listener);
    }

    withKey(key: string | undefined) {
      if (key === undefined) return this;
      const method =
        (name: string) =>
        (...args: unknown[]) =>
          withSender(this, (sender) => sender.sendWithKey(key, name, args));
      return Object.fromEntries(names.map((name) => [name, method(name)]));
    }
  }

  for (const name of names) {
    Reflect.set(TypedState.prototype, name, function (this: object, ...args: unknown[]) {
      return withSender(this, (sender) => sender.send(name, args));
    });
  }
  return TypedState as ReplicatedClass<State, A>;
}

/**
 * Opens the node that replicates this state. Close the node to stop.
 * @throws the errors of `RaftNode.open`
 */
export async function replicate(
  state: Pick<ReplicatedState, 'read'>,
  given: ReplicateOptions,
): Promise<RaftNode<unknown>> {
  const { timeoutMs = defaultTimeoutMs, ...options } = plainOptions(given);
  const stateMachine = machineOf(state);
  checkTimeout(timeoutMs);
  must(!senders.has(state), 'state', 'a new instance for each call of replicate');
  senders.set(state, 'opening');
  const node = await RaftNode.open({ ...options, stateMachine });
  const clock = schedulerOf(options.clock ?? systemClock);
  senders.set(state, new ActionSender(node, stateMachine, clock, timeoutMs));
  return node as RaftNode<unknown>;
}

export function machineOf(state: object): TypedMachine {
  const machine = machines.get(state);
  if (machine !== undefined) return machine;
  throw new TypeError('The state must be an instance of a class that extends Replicated().');
}

function withSender<T>(state: object, use: (sender: ActionSender) => Promise<T>): Promise<T> {
  const sender = senders.get(state);
  if (sender instanceof ActionSender) return use(sender);
  const message =
    'this state has no node. Nothing was changed. Pass it to replicate() first. In NestJS, name its class only in ' +
    'RaftModule, not in providers, and use it from onModuleInit on.';
  const details = { outcome: 'not-applied', retryable: false } as const;
  return Promise.reject(new RaftError('not-bootstrapped', message, details));
}

function definitionOf(initial: object, actions: Readonly<Record<string, unknown>>): Definition {
  must(!isScalar(initial), 'the initial state', 'an object, such as { count: 0 }');
  const checked = new Map<string, Action>();
  for (const [name, action] of Object.entries(actions)) {
    const isPlain = Object.prototype.toString.call(action) === '[object Function]';
    must(
      isPlain,
      `the action ${name}`,
      'a function that is not async. Await before or after the call',
    );
    must(!reservedNames.includes(name), `the action ${name}`, 'renamed: this name is reserved');
    checked.set(name, (action as Action).bind(actions));
  }
  return {
    initialCommand: initialCommand(initial),
    initial: copy(initial, 'state'),
    actions: checked,
  };
}
