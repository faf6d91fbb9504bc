import type { ActionArguments, ReplicatedState } from '@quorate/raft';
import { machineOf, type TypedMachine } from '@quorate/raft/internals';
import type { Random } from '../time/random.js';
import type { Workload, Program } from '../workload/workload.js';

/** The name of an action, followed by its arguments. */
export type ActionCall<A> = {
  [Name in keyof A & string]: readonly [Name, ...ActionArguments<A[Name]>];
}[keyof A & string];

export interface TypedWorkload<State, A> {
  /**
   * Returns the next call of a client. Use only `random` for choices, so that the seed repeats the run.
   * @param state that of the replica that gets the call
   */
  readonly command: (random: Random, state: State) => ActionCall<A>;
  /** Called after each entry that a replica with this class applies. It fails if it throws or returns false. */
  readonly invariant?: (state: State) => unknown;
}

/** The workload for a class that extends `Replicated()`. */
export function workloadOf<State, A>(
  Class: new () => ReplicatedState<State, A>,
  options: TypedWorkload<State, A>,
): Workload {
  const { command, invariant } = options;
  const workload: Workload<TypedMachine> = {
    program: { Class, call: command } as Program,
    create: () => machineOf(new Class()),
    command() {
      throw new TypeError('Typed state takes no bytes. Pass this workload to simulate().');
    },
    invariant: (machine) => machine.query((state) => invariant?.(state as State) !== false),
    state: (machine) =>
      Array.from(machine.snapshot(), (chunk): unknown => JSON.parse(Buffer.from(chunk).toString())),
  };
  return workload;
}
