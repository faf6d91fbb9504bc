import type { TypedMachine, TypedReplica } from '@quorate/raft/internals';
import { type Globals, withGlobals } from '../time/globals.js';

type Code = (state: unknown, ...args: unknown[]) => unknown;

/**
 * Makes the actions and migrations of one open replica run with these globals. Other instances of its class keep the
 * real ones.
 */
export function giveGlobals(machine: TypedMachine, globals: Globals): void {
  const simulated =
    (code: Code): Code =>
    (...args) =>
      withGlobals(globals, () => code(...args));

  const { actions } = machine.owner as TypedReplica;
  const send = actions.send.bind(actions);
  actions.send = (name, act, ...rest) => send(name, simulated(act), ...rest);

  const migrations = new Map(machine.definition.migrations);
  for (const [number, one] of migrations) {
    migrations.set(number, { ...one, migrate: simulated((state) => one.migrate(state)) });
  }
  Object.assign(machine, { definition: { ...machine.definition, migrations } });
}
