type Fields = Record<string, unknown>;

/** A built-in object as it was. This class calls no method that an action can replace. */
class Saved {
  readonly #object: Fields;
  readonly #prototype: object | null;
  readonly #keyCount: number;
  readonly #fields = Object.create(null) as Record<string, PropertyDescriptor>;
  readonly #writable: { readonly name: string; readonly value: unknown }[] = [];

  constructor(object: object) {
    this.#object = object as Fields;
    this.#prototype = Reflect.getPrototypeOf(object);
    this.#keyCount = keyCountOf(object);
    for (const name of Object.getOwnPropertyNames(object)) {
      const field = Object.assign(
        Object.create(null) as PropertyDescriptor,
        Reflect.getOwnPropertyDescriptor(object, name),
      );
      this.#fields[name] = field;
      if (field.writable) this.#writable.push({ name, value: field.value });
    }
  }

  /** An assignment adds an enumerable field, replaces a writable one, or sets the prototype. */
  get hasChanged(): boolean {
    const object = this.#object;
    if (keyCountOf(object) !== this.#keyCount) return true;
    for (const { name, value } of this.#writable) if (object[name] !== value) return true;
    return Reflect.getPrototypeOf(object) !== this.#prototype;
  }

  restore(): void {
    const [object, fields] = [this.#object, this.#fields];
    Reflect.setPrototypeOf(object, this.#prototype);
    for (const name in object) if (!(name in fields)) Reflect.deleteProperty(object, name);
    for (const name in fields) Reflect.defineProperty(object, name, fields[name] ?? {});
  }
}

function keyCountOf(object: object): number {
  let count = 0;
  // oxlint-disable-next-line no-unused-vars -- An action may have replaced Object.keys.
  for (const _ in object) count++;
  return count;
}

/** The saved objects are kept between actions, because a comparison costs far less than a copy. */
class Group {
  #saved: Saved[] | undefined;

  constructor(private readonly find: () => Iterable<object>) {}

  /** Accepts what the application has changed outside of actions, such as a polyfill. */
  save(): void {
    if (this.#saved?.some((one) => one.hasChanged) !== false) {
      this.#saved = Array.from(this.find(), (object) => new Saved(object));
    }
  }

  /** Returns whether an object had changed. */
  restore(): boolean {
    let hadChanged = false;
    for (const one of this.#saved ?? []) {
      if (!one.hasChanged) continue;
      one.restore();
      hadChanged = true;
    }
    return hadChanged;
  }
}

/** What one key leads to from `{}`, and the prototypes of arrays and functions. */
function nearObjects(): Set<object> {
  const names = Object.getOwnPropertyNames(Object.prototype);
  const members = names.map((name): unknown => Reflect.get({}, name));
  return new Set([...members, Array.prototype, Function.prototype].filter(hasFields));
}

/** All other objects that a path of keys leads to from a value of the state. */
function farObjects(): Set<object> {
  const classes = [Object, Array, Map, Set, Date, Uint8Array, String, Number, Boolean, BigInt];
  const found = new Set<object>([...classes, Buffer]);
  for (const object of found) {
    const fields = Object.values(Object.getOwnPropertyDescriptors(object));
    const values = [Reflect.getPrototypeOf(object), ...fields.map(({ value }): unknown => value)];
    for (const value of values.filter(hasFields)) found.add(value);
  }
  return found.difference(nearObjects());
}

function hasFields(value: unknown): value is object {
  return Object(value) === value;
}

const [near, far] = [new Group(nearObjects), new Group(farObjects)];

/**
 * Undoes prototype pollution. A key such as `__proto__` leads to a built-in object from any `{}`
 * that no guard sees. A comparison takes about as long as an action. So a batch compares the near
 * objects only at its end, until a change or a suspicious text calls for `watchAll`.
 */
export class BuiltIns {
  #watchesAll = false;
  #hasMissedChange = false;

  constructor() {
    near.save();
  }

  /**
   * Runs a batch of actions. If one has changed a built-in object unnoticed, the batch runs again,
   * so that only this action fails, and no other one has seen the change.
   */
  static during<T>(batch: (builtIns: BuiltIns) => T): T {
    const builtIns = new BuiltIns();
    try {
      const result = batch(builtIns);
      if (!builtIns.#restoreMissed()) return result;
    } catch (error) {
      if (!builtIns.#restoreMissed()) throw error;
    }
    return batch(builtIns.watchAll());
  }

  /** From now on, `restore` compares all built-in objects. */
  watchAll(): this {
    if (this.#watchesAll) return this;
    this.#restoreMissed();
    far.save();
    this.#watchesAll = true;
    return this;
  }

  /** Call this after each run of an action. Returns whether it has undone a change. */
  restore(): boolean {
    if (!this.#watchesAll) return false;
    const hadChanged = near.restore();
    return far.restore() || hadChanged;
  }

  #restoreMissed(): boolean {
    if (near.restore()) this.#hasMissedChange = true;
    return this.#hasMissedChange;
  }
}
