import { areSame } from './new-objects.js';

/** Its constructor returns the argument, so a subclass adds its private fields to that object. */
// oxlint-disable-next-line typescript/no-extraneous-class
class Host {
  constructor(object: object) {
    return object;
  }
}

/**
 * The items with which an object of the application was first stored. No other code can see a private field, and it costs a fraction
 * of an entry in a WeakMap, so every object can have one.
 */
class FirstItems extends Host {
  readonly #items: readonly unknown[];

  private constructor(object: object, items: readonly unknown[]) {
    super(object);
    this.#items = items;
  }

  /** Remembers `items` if the object is stored for the first time. */
  static of(object: object, items: readonly unknown[]): readonly unknown[] {
    if (#items in object) return object.#items;
    if (Object.isExtensible(object)) return new FirstItems(object, items).#items;
    // An engine may reject a new private field here.
    if (!ofSealed.has(object)) ofSealed.set(object, items);
    return ofSealed.get(object) ?? items;
  }
}

const ofSealed = new WeakMap<object, readonly unknown[]>();

/**
 * Finds a constant that was changed before it was stored. `NewObjects` can undo only the later changes.
 * @param items those that the object had when this action stored it
 * @throws TypeError
 */
export function mustBeConstant(object: object, items: readonly unknown[]): void {
  const first = FirstItems.of(object, items);
  if (first === items || areSame(first, items)) return;
  throw new TypeError(
    'it stores an object from outside the state that has changed since an earlier call, so the object may hold the data of other ' +
      'calls. Begin with a copy: plainCopy(object)',
  );
}
