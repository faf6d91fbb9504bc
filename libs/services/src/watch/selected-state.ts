import { compareKeys, type Selection } from '@quorate/contract';
import {
  keysIn,
  type FormerKey,
  type Holder,
  type KeysView,
  type KvStateMachine,
  type StoredEntry,
} from '@quorate/kv';
import { sizeOf, sizeOfAll, sizeOfNames, type KeptChanges } from './stream-memory.js';
import sortedBTree from 'sorted-btree';

interface HeldLock {
  readonly type: 'lock';
  readonly name: string;
  readonly holder: Holder;
}

/**
 * The selected state at one moment, to be read once. It reads the store itself, and keeps the former values of the
 * selected keys that change before they are read. A clone would keep those of all keys.
 */
export class SelectedState {
  readonly locks: readonly HeldLock[];
  readonly #keys: KeysView;
  readonly #former = new sortedBTree.default<string, FormerKey>(undefined, compareKeys);
  /** All keys up to this one have been read completely. A large value that is read in parts still has to count. */
  #readUpTo: string | null = null;
  #bytes = 0;

  constructor(
    machine: KvStateMachine,
    private readonly selection: Selection,
    private readonly kept: KeptChanges,
  ) {
    this.#keys = machine.keys;
    this.locks = [...new Set(selection.lock)].flatMap((name) => {
      const holder = machine.holderOf(name);
      return holder === null ? [] : { type: 'lock', name, holder };
    });
  }

  /** Includes what it shares with other streams. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Reserves room for the locks, and for listening to the keys. Returns false if there is none. */
  reserve(): boolean {
    const bytes = sizeOfAll(this.locks) + sizeOfNames(this.selection);
    if (!this.kept.share.take(bytes)) return false;
    this.#bytes += bytes;
    return true;
  }

  /** Call this before each change of a selected key. Returns false if there is no room, and the state is lost. */
  keep(former: FormerKey): boolean {
    if (this.#isRead(former.key) || this.#former.has(former.key)) return true;
    if (!this.kept.hold(former)) return false;
    this.#former.set(former.key, former);
    this.#bytes += sizeOf(former);
    return true;
  }

  /** In their order, and each of them once. Keys that were created later come without a value. */
  *keys(): Generator<FormerKey, void, undefined> {
    for (const [key, stored] of selectedKeys(this.#keys, this.selection)) {
      if (this.#former.size > 0) yield* this.#formerUpTo(key);
      if (key === this.#readUpTo) continue;
      yield { key, stored };
      this.#readUpTo = key;
      this.#forget(key);
    }
    yield* this.#formerUpTo(null);
  }

  close(): void {
    for (const key of this.#former.keysArray()) this.#forget(key);
    this.kept.share.giveBack(this.#bytes);
    this.#bytes = 0;
  }

  *#formerUpTo(last: string | null): Generator<FormerKey, void, undefined> {
    for (;;) {
      const [, former] = this.#former.nextHigherPair(undefined) ?? [];
      if (former === undefined || (last !== null && compareKeys(former.key, last) > 0)) return;
      yield former;
      if (!this.#isRead(former.key)) this.#readUpTo = former.key;
      this.#forget(former.key);
    }
  }

  #isRead(key: string): boolean {
    return this.#readUpTo !== null && compareKeys(key, this.#readUpTo) <= 0;
  }

  #forget(key: string): void {
    const former = this.#former.get(key);
    if (former === undefined) return;
    this.#former.delete(key);
    this.kept.release(former);
    this.#bytes -= sizeOf(former);
  }
}

/** In their order, and each of them once. */
export function* selectedKeys(keys: KeysView, { prefix, key }: Selection): Generator<StoredEntry> {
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
}
