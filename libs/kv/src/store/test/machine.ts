import { encodeCommand, type KvCommand } from '../kv-command.js';
import type { KvResult } from '../kv-result.js';
import { KvStateMachine } from '../kv-state-machine.js';
import type { KeysClone } from '../stored-keys.js';

export const text = (value: string) => Buffer.from(value);

export function appliedTo(machine: KvStateMachine, command: KvCommand, index: number): KvResult {
  return machine.apply({ index, term: 1, data: encodeCommand(command) });
}

/** A store after these commands, which have the indexes 1, 2, 3 and so on. */
export function storeAfter(commands: readonly KvCommand[]): KvStateMachine {
  const machine = new KvStateMachine();
  commands.forEach((command, i) => appliedTo(machine, command, i + 1));
  return machine;
}

/** A store that contains these keys. */
export function storeWith(keys: Iterable<string>, value = ''): KvStateMachine {
  return storeAfter([...keys].map((key) => ({ type: 'set', key, value: text(value) })));
}

/** Counts how many keys are visited through a view. Unlike a time, this number is the same on every machine. */
export function withVisitCount(keys: KvStateMachine['keys']): {
  readonly keys: KeysClone;
  readonly visits: () => number;
} {
  const view = keys.clone();
  let visits = 0;
  function* each<T>(all: Iterable<T>): Generator<T, void, undefined> {
    for (const one of all) {
      visits++;
      yield one;
    }
  }
  view.entries = (first) => each(keys.entries(first));
  view.keys = (first) => each(keys.keys(first));
  view.records = () => each(keys.records());
  return { keys: view, visits: () => visits };
}
