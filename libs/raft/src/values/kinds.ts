import { beforeName, hashNumbers } from './hash-tables.js';

/** A kind of object that can be stored. Its content is a flat list of items, in which keys and values alternate. */
export interface Kind<T extends object = object> {
  /** @param bytes the length of a byte array */
  create(bytes: number): T;
  itemsOf(value: T): unknown[];
  /** Adds the item at this position of the list. */
  put(target: T, item: unknown, position: number, previous: unknown): void;
}

export type Fields = Record<string, unknown>;
export type KindName = 'Object' | 'Array' | 'Map' | 'Set' | 'Date' | 'Uint8Array' | 'Buffer';

const bytesPerItem = 48 * 1024;

const object: Kind<Fields> = {
  create: () => ({}),
  itemsOf(value) {
    const names = Object.keys(value);
    // An array that grows by `push` reserves room for 17 items.
    const items = new Array<unknown>(2 * names.length);
    let at = 0;
    for (const name of names) {
      items[at++] = name;
      items[at++] = value[name];
    }
    return items;
  },
  put(target, item, position, name) {
    if (position % 2 === 1) setField(target, String(name), item);
    else beforeName(target, String(item), position === 0);
  },
};

const array: Kind<unknown[]> = {
  create: () => [],
  itemsOf: (value) => [...value],
  put: (target, item) => target.push(item),
};

const map: Kind<Map<unknown, unknown>> = {
  create: () => new Map(),
  itemsOf(value) {
    const items = [];
    for (const [key, item] of value) items.push(key, item);
    return items;
  },
  put(target, item, position, key) {
    if (position % 2 === 1) target.set(key, item);
  },
};

const set: Kind<Set<unknown>> = {
  create: () => new Set(),
  itemsOf: (value) => [...value],
  put: (target, item) => target.add(item),
};

const date: Kind<Date> = {
  create: () => new Date(0),
  itemsOf: (value) => [value.getTime()],
  put: (target, item) => target.setTime(Number(item)),
};

const bytes: Kind<Uint8Array> = {
  create: (length) => new Uint8Array(length),
  itemsOf({ buffer, byteOffset, length }) {
    const all = Buffer.from(buffer, byteOffset, length);
    return Array.from({ length: Math.ceil(length / bytesPerItem) }, (_, position) =>
      all.toString('base64', position * bytesPerItem, (position + 1) * bytesPerItem),
    );
  },
  put: (target, item, position) =>
    target.set(Buffer.from(String(item), 'base64'), position * bytesPerItem),
};

export const kinds: Readonly<Record<KindName, Kind>> = {
  Object: object,
  Array: array,
  Map: map,
  Set: set,
  Date: date,
  Uint8Array: bytes,
  Buffer: { ...bytes, create: (length) => Buffer.alloc(length) },
};

/** null if the value is no object that can be stored. Avoids `instanceof`, because Jest has classes of its own. */
export function kindOf(value: unknown): KindName | null {
  if (typeof value !== 'object' || value === null) return null;
  const prototype = Reflect.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === null) return 'Object';
  if (prototype === Array.prototype) return 'Array';
  if (prototype === Map.prototype) return 'Map';
  if (prototype === Set.prototype) return 'Set';
  if (Buffer.isBuffer(value)) return 'Buffer';
  const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
  // Fake timers replace Date by a subclass.
  const isBuiltIn = tag === 'Date' || tag === classOf(value);
  return isBuiltIn && isKindName(tag) ? tag : null;
}

export function itemsOf(value: object): unknown[] {
  return kinds[kindOf(value) ?? 'Object'].itemsOf(value);
}

export function isKindName(name: string): name is KindName {
  return Object.hasOwn(kinds, name);
}

export function classOf(value: object): string {
  const prototype: { constructor?: unknown } | null = Reflect.getPrototypeOf(value);
  return typeof prototype?.constructor === 'function' ? prototype.constructor.name : '';
}

/** Whether the value can be stored, and cannot be changed. */
export function isScalar(value: unknown): boolean {
  if (typeof value === 'object') return value === null;
  return typeof value !== 'function' && typeof value !== 'symbol';
}

export function byteLengthOf(value: object): number {
  return ArrayBuffer.isView(value) ? value.byteLength : 0;
}

/** Like an assignment, but `__proto__` is a name like any other. */
export function setField(target: Fields, name: string, value: unknown): void {
  const first = name.charAt(0);
  if (first >= '0' && first <= '9') hashNumbers(target);
  if (name === '__proto__') Object.defineProperty(target, name, fieldOf(value));
  else target[name] = value;
}

export function fieldOf(value: unknown): PropertyDescriptor {
  return { value, writable: true, enumerable: true, configurable: true };
}
