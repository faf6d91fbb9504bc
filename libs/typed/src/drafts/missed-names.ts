import { messageOf } from '@quorate/raft/typed-support';
import type { KeyTexts } from './key-texts.js';

const remedy =
  'Objects of the state inherit nothing. Test for a key with Object.hasOwn(object, key), and give ' +
  'plainCopy(object) to code that merges, compares or copies objects';

/**
 * The names of `Object.prototype` that one run of an action has missed in objects of the state. A
 * proxy gets the same request for `counts[word]` and for `value.constructor`. The name counts as a
 * key if one of the action's texts has it.
 */
export class MissedNames {
  readonly #names = new Set<string>();
  /** The views that were asked for `constructor`, and whether they were listed afterwards. */
  readonly #classTests = new Map<object, boolean>();

  constructor(private readonly texts: KeyTexts) {}

  add(view: object, name: string): void {
    this.#names.add(name);
    if (name === 'constructor' && !this.#classTests.has(view)) this.#classTests.set(view, false);
  }

  /** A library that goes on to list the fields has accepted the view as a plain object. */
  listed(view: object): void {
    if (this.#classTests.has(view)) this.#classTests.set(view, true);
  }

  /**
   * A merge that tests `constructor === Object` would replace the object, and lose its fields.
   * @throws TypeError
   */
  mustPassClassTests(): void {
    for (const [view, wasListed] of this.#classTests) {
      if (wasListed || 'constructor' in view || this.texts.has('constructor')) continue;
      throw new ClassTestError(`it asks an object for its constructor. ${remedy}`);
    }
  }

  /** Adds the remedy to an error such as "hasOwnProperty is not a function". */
  explain(error: unknown): unknown {
    if (!(error instanceof TypeError) || error instanceof ClassTestError) return error;
    if (this.#names.values().every((name) => this.texts.has(name))) return error;
    return new TypeError(`${messageOf(error)}. ${remedy}`, { cause: error });
  }
}

class ClassTestError extends TypeError {}
