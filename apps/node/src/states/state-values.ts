import type { StateValueKind } from '@quorate/contract';
import type { StateSummary } from '@quorate/typed/internals';

/** A field of an object, an entry of a Map, or an item of an array or a Set, whose key is its position. */
export interface Child {
  readonly position: number;
  readonly key: unknown;
  readonly value: unknown;
}

export function kindOf(value: unknown): StateValueKind {
  if (value === null) return 'null';
  if (typeof value !== 'object') return typeof value as StateValueKind;
  if (Array.isArray(value)) return 'array';
  if (value instanceof Map) return 'map';
  if (value instanceof Set) return 'set';
  if (ArrayBuffer.isView(value)) return 'bytes';
  return value instanceof Date ? 'date' : 'object';
}

export function isCollection(value: unknown): value is object {
  return ['object', 'array', 'map', 'set'].includes(kindOf(value));
}

export type StateVersion = Pick<StateSummary, 'root' | 'index'>;

/** The keys of a collection that have been read, and for a Map or Set the way to further ones. */
interface Listing {
  readonly keys: unknown[];
  readonly unread?: Iterator<unknown>;
}

/** By the root of each state. The references are weak, so the lists never keep memory that the node needs. */
const latest = new WeakMap<object, { index: number; values: WeakRef<StateValues> }>();

/**
 * Reads values that do not change. Objects, Maps and Sets have no access by position, so it remembers their keys, and a page
 * then costs only what it holds.
 */
export class StateValues {
  readonly #listings = new Map<object, Listing>();

  /** The instance that requests share until the state changes. */
  static of({ root, index }: StateVersion): StateValues {
    const known = latest.get(root);
    const values = (known?.index === index ? known.values.deref() : undefined) ?? new StateValues();
    latest.set(root, { index, values: new WeakRef(values) });
    return values;
  }

  sizeOf(value: unknown): number | null {
    if (typeof value === 'string' || Array.isArray(value)) return value.length;
    if (value instanceof Map || value instanceof Set) return value.size;
    if (ArrayBuffer.isView(value)) return value.byteLength;
    return isCollection(value) ? this.#listingOf(value).keys.length : null;
  }

  childrenOf(parent: unknown, start: number, limit: number): Child[] {
    if (!isCollection(parent)) return [];
    const end = start + limit;
    const items: unknown[] = Array.isArray(parent) ? parent : this.#keysUpTo(parent, end);
    return items.slice(start, end).map((item, at): Child => {
      const position = start + at;
      if (Array.isArray(parent) || parent instanceof Set) {
        return { position, key: position, value: item };
      }
      const value: unknown =
        parent instanceof Map ? parent.get(item) : Reflect.get(parent, item as string);
      return { position, key: item, value };
    });
  }

  #keysUpTo(collection: object, end: number): unknown[] {
    const { keys, unread } = this.#listingOf(collection);
    while (unread !== undefined && keys.length < end) {
      const next = unread.next();
      if (next.done === true) break;
      keys.push(next.value);
    }
    return keys;
  }

  #listingOf(collection: object): Listing {
    const listing =
      this.#listings.get(collection) ??
      (collection instanceof Map || collection instanceof Set
        ? { keys: [], unread: collection.keys() }
        : { keys: Object.keys(collection) });
    this.#listings.set(collection, listing);
    return listing;
  }
}
