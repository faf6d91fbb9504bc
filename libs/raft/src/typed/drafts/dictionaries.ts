import { InheritedPart } from './inherited-part.js';

const anyInheritedName = new RegExp(Object.getOwnPropertyNames(Object.prototype).join('|'), 'i');

/**
 * Which new objects of a call are dictionaries, in which any text is a safe key. Those that are stored empty always are. One with
 * fields stays ordinary, because merges and `isDeepStrictEqual` compare its prototype.
 *
 * An ordinary object would lose the value of a key such as `__proto__`, or pass it on to a built-in object. That cannot be undone, so
 * a call that brings such a name has a trial run with dictionaries. The trial counts only if the action did use such a key.
 */
export class Dictionaries {
  private withFields: 'unknown' | 'ordinary' | 'on-trial' | 'dictionaries' = 'unknown';
  inherited = new InheritedPart();

  /** @param call the text of the action's arguments */
  constructor(private readonly call: string) {}

  includes(hasFields: boolean): boolean {
    if (!hasFields) return true;
    if (this.withFields === 'unknown') {
      this.withFields = anyInheritedName.test(this.call) ? 'on-trial' : 'ordinary';
    }
    return this.withFields !== 'ordinary';
  }

  /** The action has used a key that an ordinary object cannot hold safely, in an object that it stored with fields. */
  usedUnsafeKey(): void {
    if (this.withFields === 'on-trial') this.withFields = 'dictionaries';
  }

  /** Call this after a run. Returns whether the action must start again. */
  revise(): boolean {
    if (this.inherited.revise()) return true;
    if (this.withFields !== 'on-trial') return false;
    // Nothing that the trial has seen may reach the run that counts.
    [this.withFields, this.inherited] = ['ordinary', new InheritedPart()];
    return true;
  }
}
