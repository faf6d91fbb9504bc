import { InheritedPart, isInherited } from './inherited-part.js';
import { isMarked, type KeyTexts } from './key-texts.js';

/**
 * Which new objects of a call are dictionaries, in which any text is a safe key. Those that are
 * stored empty are, unless a merge has rejected one. One with fields stays ordinary, because merges
 * and `isDeepStrictEqual` compare its prototype.
 *
 * An ordinary object would lose the value of a key such as `__proto__`. So a call that gets such a
 * name, from its arguments or the state, has a trial run with dictionaries. The trial counts only
 * if the action did use the name as a key. A write proves that. A read may also be
 * `note.constructor`, so one more run with marked texts shows where the name came from.
 */
export class Dictionaries {
  inherited = new InheritedPart();
  #withFields: 'unknown' | 'ordinary' | 'on-trial' | 'marked' | 'dictionaries' = 'unknown';
  #empty: 'dictionaries' | 'needed' | 'discarded' | 'ordinary' = 'dictionaries';
  #hasMissedKey = false;
  #hasReadInherited = false;
  #hasReadMarked = false;
  /** The number of inherited names that were known when this run first left an object ordinary. */
  #namesAtOrdinary: number | null = null;

  constructor(private readonly texts: KeyTexts) {}

  /** Whether this run gets marked texts. Its changes are never kept. */
  get marksTexts(): boolean {
    return this.#withFields === 'marked';
  }

  /** Whether the run has read a new inherited name after it left an object ordinary. */
  get isOutdated(): boolean {
    return this.#namesAtOrdinary !== null && this.texts.countNames() > this.#namesAtOrdinary;
  }

  includes(hasFields: boolean): boolean {
    if (hasFields && this.#withFields === 'unknown') {
      this.#withFields = this.texts.countNames() > 0 ? 'on-trial' : 'ordinary';
    }
    const isOrdinary = (hasFields ? this.#withFields : this.#empty) === 'ordinary';
    if (isOrdinary) this.#namesAtOrdinary ??= this.texts.countNames();
    return !isOrdinary;
  }

  /** The action has used a key that an ordinary object cannot hold safely, in a dictionary. */
  usedUnsafeKey(hasFields: boolean): void {
    if (!hasFields) this.#empty = 'needed';
    else if (this.#withFields === 'on-trial') this.#withFields = 'dictionaries';
  }

  /** The action has used such a key in an ordinary object, for example after decoding the key. */
  missedUnsafeKey(): void {
    this.#hasMissedKey = true;
  }

  /** The action has looked for a name that an object with fields lacks. */
  read(name: string | symbol): void {
    if (typeof name !== 'string') return;
    this.#hasReadInherited ||= isInherited(name);
    this.#hasReadMarked ||= isMarked(name);
  }

  /**
   * The action has filled a dictionary and discarded it, as a merge does that compares prototypes.
   * Such a merge works on ordinary objects, unless it also gets an unsafe key.
   * @param mayHaveUsedKey whether it has looked for an inherited name in an object stored empty
   * @throws TypeError if neither kind of object gives the right result
   */
  discarded(mayHaveUsedKey: boolean): void {
    if (this.#hasMissedKey) {
      throw new TypeError(
        'it uses a key such as __proto__, and replaces an object that it has just stored, as some ' +
          'merges do. Remove such keys from the input, or keep them in a Map',
      );
    }
    const areOrdinary = this.#withFields === 'unknown' || this.#withFields === 'ordinary';
    if (areOrdinary && !mayHaveUsedKey && this.#empty === 'dictionaries') this.#empty = 'discarded';
  }

  /** Call this after a run. Returns whether the action must start again. */
  revise(): boolean {
    const { isOutdated } = this;
    this.#namesAtOrdinary = null;
    if (this.#hasMissedKey && this.#withFields !== 'dictionaries') {
      this.#empty = 'needed';
      this.#decide(true);
    } else if (isOutdated) [this.#withFields, this.#empty] = ['unknown', 'dictionaries'];
    else if (this.#withFields === 'marked') this.#decide(this.#hasReadMarked);
    else if (this.inherited.revise()) return true;
    else if (this.#empty === 'discarded') this.#empty = 'ordinary';
    else if (this.#withFields !== 'on-trial') return false;
    else if (this.#hasReadInherited) this.#withFields = 'marked';
    else this.#decide(false);
    return true;
  }

  /** Nothing that the trial has seen may reach the run that counts. */
  #decide(areDictionaries: boolean): void {
    this.#withFields = areDictionaries ? 'dictionaries' : 'ordinary';
    this.inherited = new InheritedPart();
  }
}
