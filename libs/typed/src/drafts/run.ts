import { isObject } from '../calls.js';
import type { BuiltIns } from './built-ins.js';
import { Dictionaries } from './dictionaries.js';
import type { Run } from './draft.js';
import { HeapGuard } from './heap-guard.js';
import { KeyTexts, marked } from './key-texts.js';
import { MissedNames } from './missed-names.js';
import { NewObjects } from './new-objects.js';

const startAgain = new Error('this action or query starts again');

/** An action or a migration. Only these are checked: a query has its arguments in a closure. */
export interface Action {
  /** The text of its arguments. */
  readonly call: string;
  readonly builtIns: BuiltIns;
}

/** What one run of a call passes on to the next. */
export class Attempts {
  hasRealCollections = false;
  dictionaries: Dictionaries | null = null;
  /** The number of values that the previous run has read from the state. */
  lastReads = 0;
  readonly texts: KeyTexts;

  constructor(readonly action: Action | undefined) {
    this.texts = new KeyTexts(action?.call ?? '', action?.builtIns);
  }
}

/** One run of an action or a query. It watches what the code reads and stores. */
export class ActiveRun implements Run {
  newObjects: NewObjects | null = null;
  missedNames: MissedNames | null = null;
  readonly heap = new HeapGuard();
  readonly hasRealCollections: boolean;
  readonly #marksTexts: boolean;
  #reads = 0;
  #hasReadNaN = false;
  #hasStoredNaN = false;

  constructor(
    private readonly views: ReadonlyMap<unknown, object>,
    private readonly attempts: Attempts,
  ) {
    this.hasRealCollections = attempts.hasRealCollections;
    this.#marksTexts = attempts.dictionaries?.marksTexts === true;
  }

  /** The text of the arguments for this run, if it differs from the call. */
  get markedCall(): string | undefined {
    return this.#marksTexts ? marked(this.attempts.action?.call ?? '') : undefined;
  }

  /** Does not depend on `startAgain`, because the application may catch that error. */
  startsAgain(): boolean {
    const { hasRealCollections, dictionaries } = this.attempts;
    this.attempts.lastReads = this.#reads;
    return hasRealCollections !== this.hasRealCollections || dictionaries?.revise() === true;
  }

  needsRealCollections(): void {
    if (this.hasRealCollections) return;
    this.attempts.hasRealCollections = true;
    throw startAgain;
  }

  /** What the code gets for a scalar of the state, or for a missing value. */
  read(value: unknown): unknown {
    this.#reads++;
    if (this.#marksTexts) {
      // A marked key finds no entry, so a loop that removes or follows keys might never end.
      if (this.#reads > 2 * this.attempts.lastReads + 100) throw startAgain;
      return typeof value === 'string' ? marked(value) : value;
    }
    if (typeof value === 'string') this.#readText(value);
    else if (Number.isNaN(value)) this.#hasReadNaN = true;
    return value;
  }

  wrote(value: unknown): void {
    if (!isObject(value)) return;
    const dictionaries = (this.attempts.dictionaries ??= new Dictionaries(this.attempts.texts));
    (this.newObjects ??= new NewObjects(this.views, dictionaries, this)).add(value);
  }

  missed(view: object, name: string): void {
    const { action, texts } = this.attempts;
    if (action !== undefined) (this.missedNames ??= new MissedNames(texts)).add(view, name);
  }

  listed(view: object, names: string[]): string[] {
    this.missedNames?.listed(view);
    for (const name of names) this.#readText(name);
    return this.#marksTexts ? names.map(marked) : names;
  }

  /** Call this for each value that is copied for the state. */
  readonly copies = (part: unknown): void => {
    this.heap.stores(part);
    this.#hasStoredNaN ||= Number.isNaN(part);
  };

  /** Only the end of the action counts, because of `n = ++n || 1`. @throws TypeError */
  mustCreateNoNaN(): void {
    if (!this.#hasStoredNaN || this.#hasReadNaN || this.attempts.action === undefined) return;
    throw new TypeError(
      'it stores NaN, which arithmetic on a missing field gives. Use a default, as in ' +
        '(user.points ?? 0) + 5, or add the field in a migration. For "no number", store null',
    );
  }

  #readText(text: string): void {
    const { action, texts, dictionaries } = this.attempts;
    if (action === undefined) return;
    texts.add(text);
    if (dictionaries?.isOutdated) throw startAgain;
  }
}
