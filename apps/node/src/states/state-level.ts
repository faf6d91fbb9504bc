import type { StateChild, StateLevel, StateQuery, StateValueKind } from '@quorate/contract';

const previewLength = { own: 4096, child: 120 };

/** The value at a path, with one page of its children. null if the state has nothing there. */
export function levelOf(
  root: object,
  { path = '', start = 0, limit = 100 }: Pick<StateQuery, 'path' | 'start' | 'limit'>,
): Omit<StateLevel, 'index'> | null {
  const values = new StateValues();
  const found = valueAt(root, path, values);
  if (found === null) return null;
  const described = (value: unknown, at: string, maxLength: number) => ({
    path: at,
    kind: kindOf(value),
    size: values.sizeOf(value),
    preview: previewOf(value, maxLength, values),
  });
  const childOf = (child: Child): StateChild => ({
    key: previewOf(child.key, previewLength.child, values),
    keyPath: isCollection(child.key) ? path + stepToKey(child) : null,
    ...described(child.value, path + stepTo(child, found.value), previewLength.child),
  });
  const children = values.childrenOf(found.value, start, limit + 1);
  return {
    ...described(found.value, path, previewLength.own),
    children: children.slice(0, limit).map(childOf),
    next: children.length > limit ? start + limit : null,
  };
}

// A path is a JSON Pointer (RFC 6901), such as `/items/apple`. A step is a field, an index, or a string key of a Map.
// What has no such name gets a step that a pointer cannot have: `~=7` for the key 7 of a Map, `~@3` for the value at
// position 3, and `~k3` for the key there.

/** A longer name is replaced by its position, so that a path fits into a URL. */
const maxNameLength = 100;

function stepTo({ key, position }: Child, parent: unknown): string {
  if (Array.isArray(parent)) return `/${position}`;
  if (parent instanceof Set) return `/~@${position}`;
  if (Number.isSafeInteger(key)) return `/~=${String(key)}`;
  const fits = typeof key === 'string' && key.length <= maxNameLength && !/\p{Cs}/u.test(key);
  return fits ? `/${key.replaceAll('~', '~0').replaceAll('/', '~1')}` : `/~@${position}`;
}

function stepToKey({ position }: Child): string {
  return `/~k${position}`;
}

/** null if the state has nothing there. */
function valueAt(root: unknown, path: string, values: StateValues): { value: unknown } | null {
  let found: { value: unknown } | null = { value: root };
  for (const step of path.split('/').slice(1)) found &&= follow(found.value, step, values);
  return found;
}

function follow(parent: unknown, step: string, values: StateValues): { value: unknown } | null {
  if (!isCollection(parent)) return null;
  const childAt = (position: number) =>
    position < 0 ? null : (values.childrenOf(parent, position, 1)[0] ?? null);
  if (Array.isArray(parent)) return /^\d+$/.test(step) ? childAt(Number(step)) : null;
  const [, mark, number] = /^~([=@k])(-?\d+)$/.exec(step) ?? [];
  if (mark === '@' || mark === 'k') {
    const child = childAt(Number(number));
    return child && { value: mark === '@' ? child.value : child.key };
  }
  const name = step.replaceAll('~1', '/').replaceAll('~0', '~');
  if (parent instanceof Map) {
    const key = mark === '=' ? Number(number) : name;
    return parent.has(key) ? { value: parent.get(key) } : null;
  }
  return Object.hasOwn(parent, name) ? { value: Reflect.get(parent, name) } : null;
}

/** The greatest length of a value inside the preview of a collection. */
const innerLength = 24;
const innerItems = 5;

const brackets = {
  object: ['{', '}'],
  array: ['[', ']'],
  map: ['Map {', '}'],
  set: ['Set {', '}'],
};

/** Looks only at the beginning of a value, and never below its children. */
function previewOf(value: unknown, maxLength: number, values: StateValues): string {
  const kind = kindOf(value);
  if (kind !== 'object' && kind !== 'array' && kind !== 'map' && kind !== 'set') {
    return cut(leafText(value, maxLength), maxLength);
  }
  const itemText = ({ key, value: item }: Child) => {
    if (kind === 'object') return `${cut(String(key), innerLength)}: ${innerText(item)}`;
    return kind === 'map' ? `${innerText(key)} => ${innerText(item)}` : innerText(item);
  };
  const items = values
    .childrenOf(value, 0, innerItems + 1)
    .map((child) => (child.position < innerItems ? itemText(child) : '…'));
  const [open, close] = brackets[kind];
  return cut(`${open}${items.join(', ')}${close}`, maxLength);
}

function cut(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  // Not between the halves of a character.
  return `${text.slice(0, maxLength - 1).replace(/\p{Cs}$/u, '')}…`;
}

function innerText(value: unknown): string {
  const kind = kindOf(value);
  if (kind === 'object' || kind === 'array' || kind === 'map' || kind === 'set') {
    return brackets[kind].join('…');
  }
  const text = cut(leafText(value, innerLength), innerLength);
  return kind === 'string' ? JSON.stringify(text) : text;
}

/** It may be longer than `maxLength`. */
function leafText(value: unknown, maxLength: number): string {
  if (value instanceof Date) {
    return Number.isNaN(value.getTime()) ? 'Invalid Date' : value.toISOString();
  }
  if (ArrayBuffer.isView(value)) {
    const length = Math.min(value.byteLength, maxLength);
    return Buffer.from(value.buffer, value.byteOffset, length).toString('hex');
  }
  if (typeof value === 'bigint') return `${value}n`;
  return Object.is(value, -0) ? '-0' : String(value);
}

/** A field of an object, an entry of a Map, or an item of an array or a Set, whose key is its position. */
interface Child {
  readonly position: number;
  readonly key: unknown;
  readonly value: unknown;
}

function kindOf(value: unknown): StateValueKind {
  if (value === null) return 'null';
  if (typeof value !== 'object') return typeof value as StateValueKind;
  if (Array.isArray(value)) return 'array';
  if (value instanceof Map) return 'map';
  if (value instanceof Set) return 'set';
  if (ArrayBuffer.isView(value)) return 'bytes';
  return value instanceof Date ? 'date' : 'object';
}

function isCollection(value: unknown): value is object {
  return ['object', 'array', 'map', 'set'].includes(kindOf(value));
}

/** Listing the fields of a large object is slow. So a request lists the fields of each object only once. */
class StateValues {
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
