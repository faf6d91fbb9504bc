import {
  type LogIndex,
  RaftError,
  RaftNode,
  type RaftNodeOptions,
  type ReadOptions,
} from '@quorate/raft';
import {
  checkedHostOptions,
  checkTimeout,
  inCallerContext,
  must,
} from '@quorate/raft/typed-support';
import { assignIdentity, identityOf } from './identity.js';
import { type ActionOptions, checkedOptions } from './action-options.js';
import { type Action, definitionOf, type ReplicatedOptions } from './definition.js';
import type { Listener } from './listeners.js';
import { callOverride, followOverride, optionsFor, sendWithOptions } from './overrides.js';
import { Proposer } from './sending/proposer.js';
import { TypedMachine } from './typed-machine.js';
import { TypedReplica } from './typed-replica.js';

/** Functions that change the state in place. They are synchronous, and have no effect outside the state, because they may run more than once. */
export type Actions<State> = Record<string, (state: State, ...args: never[]) => unknown>;

/** The arguments of an action after the state. */
export type ActionArguments<A> = A extends (state: never, ...args: infer Args) => unknown
  ? Args
  : never;

/** What an action returns. */
export type ActionResult<A> = A extends (...args: never[]) => infer Result ? Result : never;

/**
 * One method for each action. It resolves with a copy of the result when this replica has applied the action. It rejects
 * with a RaftError: `command-failed` if the action threw, with its error as the `cause`.
 */
export type ActionMethods<A> = {
  readonly [Name in keyof A]: (...args: ActionArguments<A[Name]>) => Promise<ActionResult<A[Name]>>;
};

/**
 * An action that has changed the state. `action` can name an action that exists only in another release of your application. `action`
 * is null after a migration, and when a snapshot has replaced the whole state.
 */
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
  /**
   * Calls `listener` for each change at this replica, including the changes that are applied again after a restart. Returns a function
   * that removes the listener. The listener must not read a request's context, because it has no caller on other replicas.
   */
  onChange(listener: (change: StateChange<A>) => unknown): () => void;
  /**
   * Returns the action methods with these options. If your subclass overrides an action's method, the returned method calls the
   * override.
   * It passes the options to each action that the override calls. In TypeScript, write an override
   * as an arrow function property that calls `super`. In a browser, `with` rejects a call of an
   * overridden action, so give your method another name.
   */
  with(options: ActionOptions): ActionMethods<A>;
  /** Short for `with({ key })`. */
  withKey(key: string | undefined): ActionMethods<A>;
}

/** The class that `Replicated` returns. */
export type ReplicatedClass<State, A> = new () => ReplicatedState<State, A> & ActionMethods<A>;

/** The options of a node with typed state. `fromEnvironment` and `inMemory` return the required ones. */
export interface ReplicateOptions extends Omit<
  RaftNodeOptions<unknown>,
  'stateMachine' | 'results'
> {
  /** The timeout of an action or a read, including retries. An action that waits behind others can take twice as long. Default 5000. */
  readonly timeoutMs?: number;
}

// Outside of the instances, so that actions and subclasses can use all other names.
const machines = new WeakMap<object, TypedMachine>();
const replicas = new WeakMap<object, TypedReplica | 'opening'>();
const actionMethods = new WeakSet();
const failureMappers = new WeakMap<object, (error: unknown) => never>();

/**
 * Returns a class for replicated state, with one async method for each action. Pass an instance to `replicate`.
 *
 * An action fails and rolls back if it:
 *
 * - stores NaN, unless it has read one from the state;
 * - changes a built-in object through a key such as `__proto__`;
 * - tests the `constructor` of an object of the state, as some merges and comparisons do;
 * - stores an outside object that has changed since it was first stored.
 *
 * These checks miss a changed outside object that is not stored again. They also miss a test of
 * `constructor` in a query, on a `{}` that was just stored, or when the data has that word.
 * To tell keys from such tests, an action can get trial runs with altered texts, such as
 * `constructorq`. Their changes and results are discarded.
 *
 * An action, query or migration uses up to 1 KiB of heap for each object that it touches, and three
 * times the length of each string that it stores. It fails if the heap has too little free space.
 * Objects that your own code builds before storing them are not checked. The log also stores the
 * arguments and the result of each action that changes something.
 * @throws RaftError `invalid-argument`
 */
export function Replicated<State extends object, A extends Actions<State>>(
  initial: State,
  actions: A,
  options: ReplicatedOptions<NoInfer<State>> = {},
): ReplicatedClass<State, A> {
  const definition = definitionOf(initial, actions, options);

  class TypedState {
    constructor() {
      machines.set(assignIdentity(this), new TypedMachine(definition));
    }

    read(query: (state: unknown) => unknown, readOptions?: ReadOptions) {
      return withReplica(unwrapped(this), (replica) => replica.read(query, readOptions));
    }

    onChange(listener: Listener) {
      return machineOf(this).listeners.add(listener);
    }

    with(actionOptions: ActionOptions) {
      return actionsWith(unwrapped(this), actionOptions);
    }

    withKey(key: string | undefined) {
      return key === undefined ? this : actionsWith(unwrapped(this), { key });
    }
  }

  for (const [name, act] of definition.actions) {
    const method = function (this: object, ...args: unknown[]) {
      const state = unwrapped(this);
      return sendWithOptions(state, name, (given) => send(state, name, act, args, given));
    };
    actionMethods.add(method);
    Reflect.set(TypedState.prototype, name, method);
  }
  return TypedState as ReplicatedClass<State, A>;
}

/** The instance behind any proxies. Only instances are keys of the maps above. */
function unwrapped(state: object): object {
  return machines.has(state) ? state : identityOf(state);
}

function actionsWith(state: object, given: ActionOptions): object {
  const methods = Array.from(machineOf(state).definition.actions, ([name, act]) => [
    name,
    async (...args: unknown[]) => {
      const options = { ...optionsFor(state, name), ...checkedOptions(given) };
      const direct = () => send(state, name, act, args, options);
      return await (isOverridden(state, name)
        ? callOverride(state, name, options, args, direct)
        : direct());
    },
  ]);
  return Object.fromEntries(methods) as object;
}

function isOverridden(state: object, action: string): boolean {
  const method: unknown = Reflect.get(state, action);
  return typeof method === 'function' && !actionMethods.has(method);
}

function send(state: object, name: string, act: Action, args: unknown[], options: ActionOptions) {
  const bound = inCallerContext(act);
  return withReplica(state, (replica) => replica.actions.send(name, bound, args, options));
}

/**
 * Opens the node that replicates this state. Close the node to stop.
 * @throws the errors of `RaftNode.open`
 */
export async function replicate(
  state: Pick<ReplicatedState, 'read'>,
  given: ReplicateOptions,
): Promise<RaftNode<unknown>> {
  const { timeoutMs, ...options } = checkedHostOptions('replicate', given);
  const stateMachine = machineOf(state);
  if (timeoutMs !== undefined) checkTimeout(timeoutMs);
  const node = await releaseOnFailure([state], () => {
    reserve(state, 'state', 'call of replicate');
    return RaftNode.open({ ...options, stateMachine });
  });
  connect(state, new TypedReplica(new Proposer(node, timeoutMs), stateMachine));
  return node;
}

/** An instance belongs to one node for ever, unless that fails to start. @throws RaftError `invalid-argument` */
export function reserve(state: object, name: string, user: string): void {
  must(!replicas.has(unwrapped(state)), name, `a new instance for each ${user}`);
  replicas.set(unwrapped(state), 'opening');
}

/**
 * If the start fails, the instances that it has reserved are like new, but keep their listeners.
 * @param start must reserve them before its first `await`
 */
export async function releaseOnFailure<T>(states: object[], start: () => Promise<T>): Promise<T> {
  const unused = states.map(unwrapped).filter((state) => !replicas.has(state));
  const starting = start();
  const reserved = unused.filter((state) => replicas.has(state));
  try {
    return await starting;
  } catch (error) {
    for (const state of reserved) {
      const { definition, listeners } = machineOf(state);
      machines.set(state, new TypedMachine(definition, listeners));
      replicas.delete(state);
    }
    throw error;
  }
}

/** Makes the methods of the instance usable. */
export function connect(given: object, replica: TypedReplica): void {
  const state = unwrapped(given);
  replicas.set(state, replica);
  for (const action of machineOf(state).definition.actions.keys()) {
    if (isOverridden(state, action)) followOverride(state, action);
  }
}

/** The name that the class of this instance has got from `Replicated`. null if it has none, or is another class. */
export function nameOf(state: object): string | null {
  return machines.get(unwrapped(state))?.definition.name ?? null;
}

export function machineOf(state: object): TypedMachine {
  const machine = machines.get(unwrapped(state));
  if (machine !== undefined) return machine;
  throw new TypeError('The state must be an instance of a class that extends Replicated().');
}

/** Why this state serves neither calls nor reads, although its node runs. null if it does. */
export function refusalOf(state: object): RaftError | null {
  const replica = replicas.get(unwrapped(state));
  return replica instanceof TypedReplica ? replica.upgrader.refusal() : null;
}

/** Lets a framework replace the errors of this state's calls. `map` throws the replacement. */
export function mapFailures(state: object, map: (error: unknown) => never): void {
  failureMappers.set(unwrapped(state), map);
}

function withReplica<T>(state: object, use: (replica: TypedReplica) => Promise<T>): Promise<T> {
  const replica = replicas.get(state);
  if (replica instanceof TypedReplica) {
    const map = failureMappers.get(state);
    return map === undefined ? use(replica) : use(replica).catch(map);
  }
  const message =
    'this state has no node. Nothing was changed. Pass it to replicate() or embed() first. In NestJS, name its class only in ' +
    'RaftModule, not in providers, and use it from onModuleInit on.';
  const details = { outcome: 'not-applied', retryable: false } as const;
  return Promise.reject(new RaftError('not-bootstrapped', message, details));
}
