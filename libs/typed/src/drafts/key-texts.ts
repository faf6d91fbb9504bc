import type { BuiltIns } from './built-ins.js';
import { isInherited } from './inherited-part.js';

const inheritedNames = new RegExp(Object.getOwnPropertyNames(Object.prototype).join('|'), 'gi');
/** A letter, so that a marked word stays one word when an action splits or cleans the text. */
const mark = 'q';

/** The text with a mark after each inherited name, as in `constructorq`. */
export function marked(text: string): string {
  return text.replace(inheritedNames, `$&${mark}`);
}

export function isMarked(name: string): boolean {
  return name.endsWith(mark) && isInherited(name.slice(0, -mark.length));
}

/**
 * Finds the names of `Object.prototype` in the texts from which an action can take keys: its
 * arguments, and what it reads from the state.
 */
export class KeyTexts {
  #names: Set<string> | undefined;
  /** Most actions store no object, so their texts need no search. */
  readonly #unsearched: string[] = [];

  constructor(
    call: string,
    private readonly builtIns: BuiltIns | undefined,
  ) {
    this.#search(call);
  }

  add(text: string): void {
    this.#unsearched.push(text);
  }

  /** The number of different names so far. */
  countNames(): number {
    for (let text; (text = this.#unsearched.pop()) !== undefined;) this.#search(text);
    return this.#names?.size ?? 0;
  }

  has(name: string): boolean {
    return this.countNames() > 0 && this.#names?.has(name.toLowerCase()) === true;
  }

  #search(text: string): void {
    const found = text.match(inheritedNames);
    if (found === null) return;
    this.builtIns?.watchAll();
    for (const name of found) (this.#names ??= new Set()).add(name.toLowerCase());
  }
}
