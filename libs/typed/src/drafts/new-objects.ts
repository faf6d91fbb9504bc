import { type Fields, itemsOf, kindOf, kinds } from '@quorate/raft/typed-support';
import { isObject } from '../calls.js';
import { collectionGuards } from './collection-guards.js';
import type { Dictionaries } from './dictionaries.js';
import type { Run } from './draft.js';
import { isInherited } from './inherited-part.js';

/** The instance whose action is running. One prototype serves all, because V8 is slow with many. */
let active: NewObjects | null = null;
/** `for…in` lists the guard's keys and then asks for its prototype, which adds no keys. */
let isListing = false;

/** Has no setter for `__proto__`. Libraries recognise a plain object by this `constructor`, or by a chain of prototypes that ends here. */
const guardTarget = Object.create(null, {
  constructor: { value: Object, writable: true, configurable: true },
}) as object;

/** Lies between the guard and `Object.prototype`, and shows how a chain of prototypes is read. */
const link: object = new Proxy(Object.create(null) as object, {
  getPrototypeOf() {
    active?.dictionaries.inherited.passedLink();
    return Object.prototype;
  },
});

/** The prototype of a new dictionary. It passes on only its `InheritedPart`, and reports new fields. An object that the action freezes keeps it. */
const guard: object = new Proxy(guardTarget, {
  ownKeys(target) {
    isListing = true;
    return Reflect.ownKeys(target);
  },
  getPrototypeOf() {
    const continues = !isListing && active?.dictionaries.inherited.continuesChain() === true;
    isListing = false;
    return continues ? link : null;
  },
  has(_target, name) {
    active?.dictionaries.read(name);
    if (isInherited(name)) active?.dictionaries.usedUnsafeKey(false);
    return false;
  },
  get(_target, name, receiver: object): unknown {
    if (receiver === guard || active === null) return Reflect.get(Object.prototype, name);
    if (name === '__proto__') active.dictionaries.usedUnsafeKey(active.hasFields(receiver));
    else if (active.hasFields(receiver)) active.dictionaries.read(name);
    else if (isInherited(name)) (active.asked ??= new Set()).add(receiver);
    return active.dictionaries.inherited.get(name);
  },
  set(target, name, value, receiver: object) {
    if (isInherited(name)) active?.dictionaries.usedUnsafeKey(active.hasFields(receiver));
    if (isObject(value)) active?.add(value, active.hasFields(receiver));
    return Reflect.set(target, name, value, receiver);
  },
});

const guards = {
  Object: guard,
  ...collectionGuards((value) => {
    if (isObject(value)) active?.add(value, true);
  }),
};

/**
 * The application's objects that one action has put into the state. No proxy can take their place, because the value of
 * `state.cart ??= emptyCart` is `emptyCart` itself. So the action changes them, the state gets copies, and `restore` undoes
 * the changes.
 */
export class NewObjects {
  /** What each object held when the action stored it. */
  readonly items = new Map<object, unknown[]>();
  /** The objects stored empty in which the action has looked for an inherited name. */
  asked: Set<object> | undefined;
  /** The objects that were added to one which only a run with dictionaries guards. */
  #indirect: Set<object> | undefined;
  private readonly prototypes: [object, object | null][] = [];
  private readonly outer = active;

  constructor(
    private readonly views: ReadonlyMap<unknown, object>,
    readonly dictionaries: Dictionaries,
    private readonly run: Run,
  ) {
    [active, isListing] = [this, false];
  }

  /** Also adds the objects inside the value. */
  add(value: object, isIndirect = false): void {
    const open = [value];
    for (let object = open.pop(); object !== undefined; object = open.pop()) {
      const kind = this.views.has(object) || this.items.has(object) ? null : kindOf(object);
      if (kind === null) continue;
      this.run.heap.step();
      const items = kinds[kind].itemsOf(object);
      this.items.set(object, items);
      if (isIndirect) (this.#indirect ??= new Set()).add(object);
      for (const item of items) if (isObject(item)) open.push(item);
      if (kind !== 'Object' && kind !== 'Array' && kind !== 'Map') continue;
      if (this.dictionaries.includes(kind !== 'Object' || items.length > 0)) {
        this.guard(object, guards[kind]);
      }
    }
  }

  /** Whether the object had fields when the action stored it, or counts as such an object. */
  hasFields(object: object): boolean {
    return this.items.get(object)?.length !== 0 || this.#indirect?.has(object) === true;
  }

  /**
   * A merge that does not recognise a dictionary replaces it.
   * @param kept the objects that reach the state
   */
  reportDiscarded(kept: ReadonlyMap<unknown, object>): void {
    const isLost = (object: object) => !kept.has(object) && Object.keys(object).length > 0;
    if (!this.prototypes.some(([object]) => isLost(object))) return;
    this.dictionaries.discarded(this.asked?.values().some((object) => kept.has(object)) === true);
  }

  restore(): void {
    active = this.outer;
    for (const [object, prototype] of this.prototypes) Reflect.setPrototypeOf(object, prototype);
    this.items.forEach((items, object) => {
      if (areSame(itemsOf(object), items)) return;
      if (hasGainedUnsafeKey(object, items) && !this.#wasGuarded(object)) {
        this.dictionaries.missedUnsafeKey();
      }
      putBack(object, items);
    });
  }

  #wasGuarded(object: object): boolean {
    return this.prototypes.some(([guarded]) => guarded === object);
  }

  private guard(object: object, prototype: object): void {
    this.prototypes.push([object, Reflect.getPrototypeOf(object)]);
    Reflect.setPrototypeOf(object, prototype);
  }
}

/** Whether a plain object has gained a key that it also inherits. */
function hasGainedUnsafeKey(object: object, before: readonly unknown[]): boolean {
  if (Reflect.getPrototypeOf(object) !== Object.prototype) return false;
  const hadKey = (name: string) => before.some((item, at) => at % 2 === 0 && item === name);
  return Object.keys(object).some((name) => isInherited(name) && !hadKey(name));
}

export function areSame(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.length === other.length && one.every((item, at) => Object.is(item, other[at]));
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
