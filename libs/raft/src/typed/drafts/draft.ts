import type { Edit } from './content.js';

/** Collects the changes to one object of the state, its base, and leaves that object as it is. */
export interface Draft {
  readonly base: object;
  /** What an action gets instead of the base. It behaves like the base with the changes. */
  readonly view: object;
  /**
   * Checks and copies the new values. Returns null without changes.
   * @throws TypeError if something cannot be stored
   */
  edit(): Edit | null;
}

/** Translates between the values of the state and those that an action sees. */
export interface Views {
  viewOf(stored: unknown): unknown;
  /** The base of a view. Returns any other value as it is. */
  baseOf(value: unknown): unknown;
  /** A copy for the state, with bases in the place of views. @param key under which it is stored, for an error */
  toStore(value: unknown, key: unknown): unknown;
}

/** The traps that keep a proxy from passing a change on to its base. */
export abstract class GuardedHandler {
  abstract set(base: object, name: string | symbol, value: unknown): boolean;

  defineProperty(base: object, name: string | symbol, field: PropertyDescriptor): boolean {
    return 'value' in field && this.set(base, name, field.value);
  }

  preventExtensions(): boolean {
    throw new TypeError('the state cannot be frozen or sealed');
  }

  setPrototypeOf(): boolean {
    throw new TypeError('the state cannot hold instances of classes');
  }
}
