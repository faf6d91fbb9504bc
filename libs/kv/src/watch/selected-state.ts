import { compareKeys, type LockHolder, type Selection } from '@quorate/contract';
import { lockHolder } from '../requests/kv-answers.js';
import type { KvStateMachine } from '../store/kv-state-machine.js';
import { keysIn } from '../store/queries/list-keys.js';
import type { KeysClone, StoredEntry } from '../store/stored-keys.js';

export interface SelectedState {
  readonly locks: readonly LockHolder[];
  /** In their order, and each of them once. */
  readonly keys: Iterable<StoredEntry>;
}

/** The present state. Later writes do not change the result. */
export function selectedState(machine: KvStateMachine, selection: Selection): SelectedState {
  const locks = [...new Set(selection.lock)].flatMap((name) => {
    const holder = machine.holderOf(name);
    return holder === null ? [] : lockHolder(name, holder);
  });
  return { locks, keys: selectedKeys(machine.keys.clone(), selection) };
}

function* selectedKeys(keys: KeysClone, { prefix, key }: Selection): Generator<StoredEntry> {
  let lastPrefix: string | null = null;
  for (const name of [...new Set([...prefix, ...key])].sort(compareKeys)) {
    if (lastPrefix !== null && name.startsWith(lastPrefix)) continue;
    if (prefix.includes(name)) {
      lastPrefix = name;
      yield* keysIn(keys, { prefix: name, after: null, limit: Infinity });
    } else {
      const stored = keys.get(name);
      if (stored !== undefined) yield [name, stored];
    }
  }
  keys.close();
}
