import type { Selection } from '@quorate/contract';
import type { Command, Restoration, StateMachine } from '@quorate/raft';
import type { Change, Holder, StoreWatcher } from './changes.js';
import { type Condition, decodeCommand } from './kv-command.js';
import { encodeSnapshot, SnapshotReader } from './kv-snapshot.js';
import { listKeys } from './queries/list-keys.js';
import { toStored } from './stored-bytes.js';
import { type KeysView, StoredKeys } from './stored-keys.js';
import { Watchers } from './watchers.js';

/** Result of a command: of a set or remove one of the first two, of the removal of a prefix the last one. */
export type KvResult = KeyChanged | ConditionMissed | PrefixCleared;

export interface KeyChanged {
  /** Whether the key existed before. */
  readonly existed: boolean;
}

/** The condition failed, and nothing was changed. */
export interface ConditionMissed {
  /** Index of the entry that last wrote the key; null if the key does not exist. */
  readonly found: number | null;
}

export interface PrefixCleared {
  readonly removed: number;
  /** Whether keys with the prefix are left. */
  readonly more: boolean;
}

/** The replicated key-value store. Nodes that have applied the same commands have the same state. */
export class KvStateMachine implements StateMachine<KvResult> {
  #keys = new StoredKeys();
  readonly #watchers = new Watchers();
  #changes: Change[] = [];
  readonly #holders = new Map<string, Holder>();

  get size(): number {
    return this.#keys.size;
  }

  get keys(): KeysView {
    return this.#keys;
  }

  /** See `Watchers.add`. */
  watch(watcher: StoreWatcher, selection?: Selection): () => void {
    return this.#watchers.add(watcher, selection);
  }

  holderOf(name: string): Holder | null {
    return this.#holders.get(name) ?? null;
  }

  apply(command: Command): KvResult {
    this.#changes = [];
    const result = this.#perform(command);
    if (this.#changes.length === 0) return result;
    this.#watchers.applied(command.index, this.#changes);
    return result;
  }

  #perform({ index, data }: Command): KvResult {
    const command = decodeCommand(data);
    if (command.type === 'remove-prefix') {
      return this.#removePrefix(command.prefix, command.limit);
    }
    const missed = this.#missed(command.key, command.condition);
    if (missed !== null) return missed;
    return command.type === 'set'
      ? this.#set(command.key, command.value, index)
      : { existed: this.#remove(command.key) };
  }

  /**
   * Takes constant time: the clone shares the nodes of the tree, and later writes copy the nodes that they change.
   * @param chunkBytes size at which a chunk ends. Default 64 KiB.
   */
  snapshot(chunkBytes?: number): Iterable<Uint8Array> {
    const clone = this.#keys.clone();
    return encodeSnapshot(clone.size, clone.entries(), chunkBytes);
  }

  restore(): Restoration {
    const reader = new SnapshotReader();
    const keys = new StoredKeys();
    return {
      write: (chunk) => {
        for (const [key, stored] of reader.read(chunk)) keys.set(key, stored);
      },
      finish: () => {
        reader.finish();
        this.#keys = keys;
        this.#watchers.replaced();
      },
    };
  }

  #missed(key: string, condition: Condition | undefined): ConditionMissed | null {
    if (condition === undefined) return null;
    const found = this.#keys.get(key)?.index ?? null;
    return found === condition.index ? null : { found };
  }

  #set(key: string, value: Uint8Array, index: number): KeyChanged {
    // Copied, because the value is a view of a much larger buffer of the log.
    const stored = this.#keys.write(key, toStored(value), index);
    this.#changes.push({ type: 'set', key, stored });
    return { existed: stored.version > 1 };
  }

  #remove(key: string): boolean {
    const existed = this.#keys.delete(key);
    if (existed) this.#changes.push({ type: 'remove', key });
    return existed;
  }

  #removePrefix(prefix: string, limit: number): PrefixCleared {
    const { items, more } = listKeys(this.#keys, { prefix, after: null, limit }, Infinity);
    for (const { key } of items) this.#remove(key);
    return { removed: items.length, more };
  }
}
