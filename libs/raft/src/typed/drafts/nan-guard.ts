import { itemsOf, kindOf } from '../../values/kinds.js';
import { isObject } from '../calls.js';

/** `total += price * count` writes to a place that is among the last reads. */
const readsKept = 16;

/**
 * Finds a NaN that an action has computed from a missing field, as `user.points += 5` and `balance -= order.amount` do. A NaN that the
 * action only assigns is a value like any other, and so is one from its arguments or from the state.
 */
export class NaNGuard {
  /** Pairs of collection and key. Only numbers and missing values count. */
  private readonly reads: unknown[] = [];
  private next = 0;
  /** The last missing value that was read since the last write. */
  private missing: readonly [collection: object, key: unknown] | null = null;
  private suspects: [written: ReadonlyMap<unknown, unknown>, key: unknown][] | undefined;
  private hasBuiltFromMissing = false;
  /** Whether the action has a NaN that it has not computed, and may only pass that one on. */
  hasOwnNaN = false;
  private hasCopiedNaN = false;

  /** @param call the text of the action's arguments */
  constructor(private readonly call: string) {}

  read(collection: object, key: unknown, value: unknown): void {
    if (value === undefined && typeof key !== 'symbol') this.missing = [collection, key];
    else if (typeof value !== 'number') return;
    this.reads[this.next] = collection;
    this.reads[this.next + 1] = key;
    this.next = (this.next + 2) % (2 * readsKept);
  }

  /** @param written the new values of the collection */
  wrote(collection: object, written: ReadonlyMap<unknown, unknown>, key: unknown, value: unknown) {
    const { missing, reads } = this;
    this.missing = null;
    if (Number.isNaN(key)) this.hasOwnNaN = true;
    else if (Number.isNaN(value)) {
      const wasRead = reads.some((one, at) => one === collection && reads[at + 1] === key);
      if (wasRead || missing !== null) (this.suspects ??= []).push([written, key]);
      else this.hasOwnNaN = true;
    } else if (missing !== null && isObject(value)) {
      // In `sensors[id] ??= { last: NaN }`, the missing value is no operand.
      this.hasBuiltFromMissing ||= missing[0] !== collection || missing[1] !== key;
    }
  }

  /** Call this for each part of a new object that is copied for the state. */
  copied(part: unknown): void {
    this.hasCopiedNaN ||= Number.isNaN(part);
  }

  /**
   * Only the end of the action counts, because of `n = ++n || 1`.
   * @param copied the new objects of the state
   * @param stored the items that they had when the action stored them
   * @throws TypeError
   */
  check(copied: readonly object[], stored?: ReadonlyMap<object, readonly unknown[]>): void {
    const suspect = this.suspects?.find(([written, key]) => Number.isNaN(written.get(key)));
    const isInNew =
      this.hasCopiedNaN && copied.some((one) => this.isComputedIn(one, stored?.get(one)));
    if (suspect === undefined && !isInNew) return;
    if (this.hasOwnNaN || this.call.includes('"NaN"]')) return;
    const place = suspect === undefined || isObject(suspect[1]) ? 'an object' : String(suspect[1]);
    throw new TypeError(
      `it has computed NaN for ${place}, as arithmetic on a missing field does. Give that field a default with ??, or add it in a ` +
        'migration. To store no number, use null',
    );
  }

  /** The reads and writes of a new object are not seen, so a NaN that it has gained counts as computed. */
  private isComputedIn(object: object, stored: readonly unknown[] | undefined): boolean {
    const kind = kindOf(object);
    const isValue = (at: number) => kind !== 'Set' && (kind !== 'Map' || at % 2 === 1);
    if (!itemsOf(object).some((item, at) => Number.isNaN(item) && isValue(at))) return false;
    if (this.hasBuiltFromMissing) return true;
    return stored === undefined ? this.missing !== null : !stored.includes(NaN);
  }
}
