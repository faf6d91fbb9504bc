import { compareKeys } from '@quorate/contract';
import sortedBTree from 'sorted-btree';
import type { StoredBytes } from './stored-bytes.js';

/** A value with its origin. */
export interface StoredValue {
  readonly value: StoredBytes;
  /** Index of the entry that wrote the value. */
  readonly index: number;
  /** Index of the entry that created the key. */
  readonly createdIndex: number;
  /** Number of writes since the key was created, that one included. */
  readonly version: number;
}

export type StoredEntry = readonly [key: string, stored: StoredValue];

export interface StoredKey extends StoredValue {
  readonly key: string;
}

/** A read-only view of the keys. To keep its entries across later writes, copy them or read them from a clone. */
export type KeysView = Pick<
  StoredKeys,
  'size' | 'get' | 'keys' | 'entries' | 'clone' | 'getPairOrNextHigher' | 'nextHigherPair'
>;

/** A larger map would block the node for too long each time it grows. */
const MAX_RECENT_KEYS = 16_384;

type ChangingValue = { -readonly [Field in keyof StoredValue]: StoredValue[Field] };

/** All keys, in the order of their UTF-8 bytes. Once it is filled, only `write` and `delete` may change it. */
export class StoredKeys extends sortedBTree.default<string, StoredValue> {
  /**
   * Values that were overwritten since the last clone. No clone contains them, so a further write changes them in place.
   * That saves two searches in the tree, which take longer than the rest of applying a command.
   */
  #recent = new Map<string, ChangingValue>();

  constructor() {
    super(undefined, searchOrder());
  }

  /** Later writes do not change the result. */
  override get(key: string): StoredValue | undefined {
    const recent = this.#recent.get(key);
    return recent === undefined ? super.get(key) : { ...recent };
  }

  /** Stores the value of the entry at `index`. Later writes do not change the result. */
  write(key: string, value: StoredBytes, index: number): StoredValue {
    const recent = this.#recent.get(key);
    if (recent !== undefined) {
      recent.value = value;
      recent.index = index;
      recent.version++;
      return { ...recent };
    }
    const before = super.get(key);
    const createdIndex = before?.createdIndex ?? index;
    const stored = { value, index, createdIndex, version: (before?.version ?? 0) + 1 };
    this.set(key, stored);
    if (before === undefined || this.#recent.size >= MAX_RECENT_KEYS) return stored;
    this.#recent.set(key, stored);
    return { ...stored };
  }

  override delete(key: string): boolean {
    this.#recent.delete(key);
    return super.delete(key);
  }

  override clone() {
    this.#recent = new Map();
    return super.clone();
  }
}

const hasHighUnit = /[\ud800-\uffff]/;

/**
 * Compares like `compareKeys`, but faster for a search, which compares one key with many. JavaScript's `<` is
 * faster, and its order differs only if both keys have a unit from U+D800 on. So it is enough to check the sought
 * key once.
 */
function searchOrder(): (stored: string, sought: string) => number {
  let last = '';
  let isPlain = true;
  return (stored, sought) => {
    if (sought !== last) {
      last = sought;
      isPlain = !hasHighUnit.test(sought);
    }
    if (!isPlain) return compareKeys(stored, sought);
    if (stored === sought) return 0;
    return stored < sought ? -1 : 1;
  };
}
