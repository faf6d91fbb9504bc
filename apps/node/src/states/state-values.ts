import type { StateValueKind } from '@quorate/contract';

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

/** Listing the fields of a large object is slow. So a request lists the fields of each object only once. */
export class StateValues {
  readonly #fields = new Map<object, string[]>();

  sizeOf(value: unknown): number | null {
    if (typeof value === 'string' || Array.isArray(value)) return value.length;
    if (value instanceof Map || value instanceof Set) return value.size;
    if (ArrayBuffer.isView(value)) return value.byteLength;
    return isCollection(value) ? this.#fieldsOf(value).length : null;
  }

  childrenOf(parent: unknown, start: number, limit: number): Child[] {
    if (!isCollection(parent)) return [];
    if (parent instanceof Map || parent instanceof Set) return entriesOf(parent, start, limit);
    if (Array.isArray(parent)) {
      const items: unknown[] = parent.slice(start, start + limit);
      return items.map((value, at) => ({ position: start + at, key: start + at, value }));
    }
    const names = this.#fieldsOf(parent).slice(start, start + limit);
    return names.map((key, at): Child => ({
      position: start + at,
      key,
      value: Reflect.get(parent, key),
    }));
  }

  #fieldsOf(object: object): string[] {
    const fields = this.#fields.get(object) ?? Object.keys(object);
    this.#fields.set(object, fields);
    return fields;
  }
}

function entriesOf(parent: Map<unknown, unknown> | Set<unknown>, start: number, limit: number) {
  const children: Child[] = [];
  let position = 0;
  for (const key of parent.keys()) {
    if (position >= start + limit) break;
    if (position >= start) {
      const isMap = parent instanceof Map;
      children.push({
        position,
        key: isMap ? key : position,
        value: isMap ? parent.get(key) : key,
      });
    }
    position++;
  }
  return children;
}
