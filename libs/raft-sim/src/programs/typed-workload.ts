import type { ActionArguments, ReplicatedState } from '@quorate/typed';
import {
  argumentsOf,
  type Call,
  callsText,
  encodeCall,
  machineOf,
  type TypedMachine,
} from '@quorate/typed/internals';
import { checkOptions } from '@quorate/raft/internals';
import type { Random } from '../time/random.js';
import type { Workload } from '../workload/workload.js';

/** The name of an action, followed by its arguments. */
export type ActionCall<A> = {
  [Name in keyof A & string]: readonly [Name, ...ActionArguments<A[Name]>];
}[keyof A & string];

export interface TypedWorkload<State, A> {
  /**
   * Returns the next call of a client. Use only `random` for choices, so that the seed reproduces the run.
   * @param state the state of the replica that gets the call
   */
  readonly command: (random: Random, state: State) => ActionCall<A>;
  /** Called after each entry that a replica with this class applies. It fails if it throws or returns false. */
  readonly invariant?: (state: State) => unknown;
}

/** A workload is one of typed state if it creates one of these machines. So a test may copy or wrap each of its fields. */
const instances = new WeakMap<object, ReplicatedState>();

/**
 * The workload for a class that extends `Replicated()`. You may copy or wrap its fields, provided
 * that `create` and `command` return the results of the original functions.
 *
 * Errors such as `command-failed` and `older-program` count as normal responses. A release's
 * invariant is checked after that release's migrations, and until `stopsOlderPrograms` stops it.
 */
export function workloadOf<State, A>(
  Class: new () => ReplicatedState<State, A>,
  options: TypedWorkload<State, A>,
): Workload {
  checkOptions('workloadOf', options, { command: true, invariant: true });
  const { command, invariant } = options;
  const workload: Workload<TypedMachine> = {
    create() {
      const instance = new Class();
      instances.set(machineOf(instance), instance as ReplicatedState);
      return machineOf(instance);
    },
    command(random, machine) {
      if (!instances.has(machine)) throw notOwn('create', 'machine');
      const [action, ...args] = machine.query((state) => command(random, state as State));
      return Buffer.from(callsText([encodeCall(action, args)]));
    },
    invariant: (machine) => machine.query((state) => invariant?.(state as State) !== false),
    state: contentOf,
  };
  return workload;
}

/** undefined unless `workloadOf` has created the machine. */
export function instanceOf(machine: object): ReplicatedState | undefined {
  return instances.get(machine);
}

export function contentOf(machine: TypedMachine): unknown {
  return Array.from(machine.snapshot(), (chunk): unknown =>
    JSON.parse(Buffer.from(chunk).toString()),
  );
}

/** The call in a command of `workloadOf`. @throws TypeError */
export function callIn(command: Uint8Array): readonly [action: string, ...args: unknown[]] {
  const [, text] = /^\{"calls":\[(\[.*\])\]\}$/s.exec(Buffer.from(command).toString()) ?? [];
  if (text === undefined) throw notOwn('command', 'bytes');
  const call = JSON.parse(text) as Call;
  return [call[0], ...argumentsOf(call)];
}

export function notOwn(field: string, result: string): TypeError {
  return new TypeError(
    `${field} must return the ${result} from the ${field} of workloadOf(), because the simulator calls the actions of typed ` +
      'state. Put your changes into the class and the options: workloadOf(Class, { command, invariant }).',
  );
}
