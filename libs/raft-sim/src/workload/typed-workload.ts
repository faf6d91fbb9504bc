import type { ActionArguments, ReplicatedState } from '@quorate/raft';
import { callsCommand, encodeCall, machineOf, type TypedMachine } from '@quorate/raft/internals';
import type { Random } from '../time/random.js';
import type { Workload } from './workload.js';

/** The name of an action, followed by its arguments. */
export type ActionCall<A> = {
  [Name in keyof A & string]: readonly [Name, ...ActionArguments<A[Name]>];
}[keyof A & string];

export interface TypedWorkload<State, A> {
  /** Returns the next call of a client. Use only `random` for choices, so that the seed repeats the run. */
  readonly command: (random: Random, state: State) => ActionCall<A>;
  /** Called after each committed entry. It fails if it throws or returns false. */
  readonly invariant?: (state: State) => unknown;
}

/** The workload for a class that extends `Replicated()`. */
export function workloadOf<State, A>(
  Class: new () => ReplicatedState<State, A>,
  { command, invariant }: TypedWorkload<State, A>,
): Workload {
  const workload: Workload<TypedMachine> = {
    create: () => machineOf(new Class()),
    command(random, machine) {
      const [action, ...args] = machine.query((state) => command(random, state as State));
      return callsCommand([encodeCall(action, args)]);
    },
    invariant: (machine) => machine.query((state) => invariant?.(state as State) !== false),
    state: (machine) =>
      Array.from(machine.snapshot(), (chunk): unknown => JSON.parse(Buffer.from(chunk).toString())),
  };
  return workload;
}
