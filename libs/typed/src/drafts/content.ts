import { type Fields, hashNames, kindOf, setField } from '@quorate/raft/typed-support';

/**
 * All changes to one object, as a flat list. The log holds edits, so these forms must not change:
 *
 * - object, Map or Set: the number of removed keys, those keys, and then pairs of key and value
 * - array: the number of items removed from the front, the new length, and then pairs of new index and item
 * - date or bytes: the new value
 */
export type Edit = readonly unknown[];

/** The content of an object, a Map or a Set. The values of a Set are its keys. */
export interface Keyed {
  readonly size: number;
  has(key: unknown): boolean;
  get(key: unknown): unknown;
  keys(): Iterable<unknown>;
}

export interface WritableKeyed extends Keyed {
  set(key: unknown, value: unknown): unknown;
  delete(key: unknown): unknown;
}

/** The content of an array. */
export interface List {
  readonly length: number;
  at(index: number): unknown;
}

export interface WritableList extends List {
  set(index: number, item: unknown): void;
  resize(length: number): void;
  removeFirst(count: number): void;
}

/** The content of a date or of bytes, which hold no other objects. */
export interface Leaf {
  value: Date | Uint8Array;
}

/** Access to the objects of a state. */
export interface Contents {
  keyed(object: object): Keyed;
  list(array: object): List;
  leaf(object: object): Readonly<Leaf>;
}

export interface WritableContents extends Contents {
  keyed(object: object): WritableKeyed;
  list(array: object): WritableList;
  leaf(object: object): Leaf;
}

/** Reads and changes the objects themselves. */
export const ownContents: WritableContents = {
  keyed(object) {
    const kind = kindOf(object);
    if (kind === 'Map') return object as Map<unknown, unknown>;
    return kind === 'Set' ? new Members(object as Set<unknown>) : new OwnFields(object as Fields);
  },
  list: (array) => new Items(array as unknown[]),
  leaf: (object) => new OwnValue(object as Date | Uint8Array),
};

export function applyEdit(contents: WritableContents, object: object, edit: Edit): void {
  switch (kindOf(object)) {
    case 'Object':
    case 'Map':
    case 'Set':
      return editKeyed(contents.keyed(object), edit);
    case 'Array':
      return editList(contents.list(object), edit);
    default:
      contents.leaf(object).value = edit[0] as Date | Uint8Array;
  }
}

function editKeyed(content: WritableKeyed, edit: Edit): void {
  const firstPair = 1 + (edit[0] as number);
  for (let at = 1; at < firstPair; at++) content.delete(edit[at]);
  for (let at = firstPair; at < edit.length; at += 2) content.set(edit[at], edit[at + 1]);
}

function editList(content: WritableList, edit: Edit): void {
  const [removed, length] = edit as [number, number];
  if (removed > 0) content.removeFirst(removed);
  for (let at = 2; at < edit.length; at += 2) content.set(edit[at] as number, edit[at + 1]);
  content.resize(length);
}

class OwnFields implements WritableKeyed {
  constructor(private readonly fields: Fields) {}

  get size(): number {
    return this.keys().length;
  }

  has(name: string): boolean {
    return Object.hasOwn(this.fields, name);
  }

  get(name: string): unknown {
    return this.has(name) ? this.fields[name] : undefined;
  }

  keys(): string[] {
    return Object.keys(this.fields);
  }

  set(name: string, value: unknown): void {
    if (!this.has(name)) hashNames(this.fields);
    setField(this.fields, name, value);
  }

  delete(name: string): void {
    Reflect.deleteProperty(this.fields, name);
  }
}

class Members implements WritableKeyed {
  constructor(private readonly members: Set<unknown>) {}

  get size(): number {
    return this.members.size;
  }

  has(key: unknown): boolean {
    return this.members.has(key);
  }

  get(key: unknown): unknown {
    return key;
  }

  keys(): Iterable<unknown> {
    return this.members.keys();
  }

  set(key: unknown): void {
    this.members.add(key);
  }

  delete(key: unknown): void {
    this.members.delete(key);
  }
}

class Items implements WritableList {
  constructor(private readonly items: unknown[]) {}

  get length(): number {
    return this.items.length;
  }

  at(index: number): unknown {
    return this.items[index];
  }

  set(index: number, item: unknown): void {
    this.items[index] = item;
  }

  resize(length: number): void {
    this.items.length = length;
  }

  removeFirst(count: number): void {
    this.items.splice(0, count);
  }
}

class OwnValue implements Leaf {
  constructor(private readonly object: Date | Uint8Array) {}

  get value(): Date | Uint8Array {
    return this.object;
  }

  set value(value: Date | Uint8Array) {
    if (ArrayBuffer.isView(this.object)) this.object.set(value as Uint8Array);
    else this.object.setTime((value as Date).getTime());
  }
}
