import { type Fields, kindOf, kinds } from '../../values/kinds.js';
import { isObject } from '../calls.js';
import { refuseNaN } from './draft.js';
import type { HeapGuard } from './heap-guard.js';

const inheritedName = new RegExp(Object.getOwnPropertyNames(Object.prototype).join('|'), 'i');

/** The instance whose action is running. One prototype serves all, because V8 is slow with many. */
let active: NewObjects | null = null;
let missingName: string | symbol | null = null;

/** A prototype that passes nothing on, and reports new fields. By its `constructor`, libraries recognise a plain object. */
const noInheritance: object = new Proxy(
  Object.create(null, {
    constructor: { value: Object, writable: true, configurable: true },
  }) as object,
  {
    has: () => false,
    get(target, name, receiver): unknown {
      if (receiver === noInheritance) return Reflect.get(target, name);
      missingName = name;
      return undefined;
    },
    set(target, name, value, receiver) {
      if (active !== null && name === missingName) refuseNaN(name, value);
      if (isObject(value)) active?.add(value);
      return Reflect.set(target, name, value, receiver);
    },
  },
);

/**
 * The application's objects that one action has put into the state. No proxy can take their place, because the value of
 * `state.cart ??= emptyCart` is `emptyCart` itself. So the action changes them, the state gets copies, and `restore` undoes
 * the changes.
 */
export class NewObjects {
  private readonly items = new Map<object, unknown[]>();
  private readonly prototypes: [object, object | null][] = [];
  private readonly outer = active;
  private namesInherited: boolean | undefined;

  /** @param call the text of the action's arguments */
  constructor(
    private readonly views: ReadonlyMap<unknown, object>,
    private readonly call: string,
    private readonly heap: HeapGuard,
  ) {
    [active, missingName] = [this, null];
  }

  /** Also adds the objects inside the value. */
  add(value: object): void {
    const open = [value];
    for (let object = open.pop(); object !== undefined; object = open.pop()) {
      const kind = this.views.has(object) || this.items.has(object) ? null : kindOf(object);
      if (kind === null) continue;
      this.heap.step();
      const items = kinds[kind].itemsOf(object);
      this.items.set(object, items);
      for (const item of items) if (isObject(item)) open.push(item);
      if (kind === 'Object' && this.mayGetAnyKey(items)) this.endInheritance(object);
    }
  }

  restore(): void {
    active = this.outer;
    for (const [object, prototype] of this.prototypes) Reflect.setPrototypeOf(object, prototype);
    this.items.forEach((items, object) => {
      if (!hasItems(object, items)) putBack(object, items);
    });
  }

  /** Other objects keep their prototype, because `isDeepStrictEqual` compares it, and changing it takes time. */
  private mayGetAnyKey(items: readonly unknown[]): boolean {
    return items.length === 0 || (this.namesInherited ??= inheritedName.test(this.call));
  }

  private endInheritance(object: object): void {
    this.prototypes.push([object, Reflect.getPrototypeOf(object)]);
    Reflect.setPrototypeOf(object, noInheritance);
  }
}

export function itemsOf(object: object): unknown[] {
  return kinds[kindOf(object) ?? 'Object'].itemsOf(object);
}

export function hasItems(object: object, items: readonly unknown[]): boolean {
  const present = itemsOf(object);
  return present.length === items.length && present.every((item, at) => Object.is(item, items[at]));
}

function putBack(object: object, items: readonly unknown[]): void {
  const kind = kindOf(object);
  if (kind === null || (kind === 'Array' && Object.isSealed(object))) return;
  if (kind === 'Object') return putFieldsBack(object as Fields, items);
  if (kind === 'Array') (object as unknown[]).length = 0;
  if (kind === 'Map' || kind === 'Set') (object as Set<unknown>).clear();
  items.forEach((item, at) => kinds[kind].put(object, item, at, items[at - 1]));
}

/** Keeps getters. */
function putFieldsBack(object: Fields, items: readonly unknown[]): void {
  const added = new Set(Object.keys(object).toReversed());
  for (let at = 0; at < items.length; at += 2) {
    added.delete(items[at] as string);
    Reflect.set(object, items[at] as string, items[at + 1]);
  }
  for (const name of added) Reflect.deleteProperty(object, name);
}
