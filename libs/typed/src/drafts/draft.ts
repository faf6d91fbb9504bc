import type { Edit } from './content.js';
import type { HeapGuard } from './heap-guard.js';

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

/** What views report while an action or a query runs. */
export interface Run {
  /** Whether the views of Maps and Sets are real ones, instead of proxies. */
  readonly hasRealCollections: boolean;
  /** A library has asked a proxy for its type. @throws to start the run again with real collections */
  needsRealCollections(): void;
  readonly heap: HeapGuard;
  wrote(value: unknown): void;
  /** The action has asked this view for a name of `Object.prototype`, which it lacks. */
  missed(view: object, name: string): void;
  /** The action lists the fields of this view. Returns their names as this run shows them. */
  listed(view: object, names: string[]): string[];
}

/** Translates between the values of the state and those that an action sees. */
export interface Views {
  /** null outside of a run, and for the calls of a call log, whose effects must not change. */
  readonly run: Run | null;
  viewOf(stored: unknown): unknown;
  /** The base of a view. Returns any other value as it is. */
  baseOf(value: unknown): unknown;
  /** A copy for the state, with bases in the place of views. @param key under which it is stored, for an error */
  toStore(value: unknown, key: unknown): unknown;
}

/** `console.log` shows the target of a proxy, and calls no trap. With this method on the target, it shows a copy of the view. */
export function shownAs<T extends object>(target: T, copyOf: (view: T) => object): T {
  return Object.defineProperty(target, Symbol.for('nodejs.util.inspect.custom'), {
    configurable: true,
    value(this: T) {
      return copyOf(this);
    },
  });
}

/** The traps that keep a proxy from passing a change on to its target. */
export abstract class GuardedHandler {
  abstract set(target: object, name: string | symbol, value: unknown): boolean;

  defineProperty(target: object, name: string | symbol, field: PropertyDescriptor): boolean {
    return 'value' in field && this.set(target, name, field.value);
  }

  preventExtensions(): boolean {
    throw new TypeError(
      'the state cannot be frozen or sealed. Give plainCopy(object) to code that freezes, such as Immer',
    );
  }

  setPrototypeOf(): boolean {
    throw new TypeError('the state cannot hold instances of classes');
  }
}
