import type { Call } from '../routing/call.js';

/**
 * Consecutive calls on one key that need no order among themselves: one call that writes the key,
 * or any number that only read or test it. The groups of a key form a queue.
 */
export interface Group {
  readonly key: string;
  readonly isShared: boolean;
  /** The number of its turns that are not over. */
  size: number;
  /**
   * The number of the turn that has joined last, so that a transaction joins only once. It is no
   * reference, because the discarded tables of a Map keep their groups alive for a long time.
   */
  newest: number;
  /** Its turns, while the group before it is not over. null from then on. */
  waiting: Turn[] | null;
  /** While the group waits, its latest get of each consistency. Later gets may share that turn. */
  gets: Partial<Record<'linearizable' | 'lease', Turn>> | null;
  next: Group | null;
}

/**
 * The place of a call among the calls on its keys. A turn is over when its call has ended and all
 * earlier turns are over. So a call that ends while it waits lets no later call pass an earlier one.
 */
export class Turn {
  readonly groups: Group[] = [];
  /** The number of its groups that wait, plus one while it waits for turns outside its groups. */
  waitsFor = 0;
  /** Whether the call was sent early, in the batch of the calls that it waits for. */
  isChained = false;
  isOver = false;
  /** The number of the user's calls that share this turn. */
  callers = 1;
  /** The turns of other keys or prefixes that wait for this one. */
  later: Turn[] | null = null;
  #earlier: Iterator<Turn> | null = null;

  /**
   * @param number is higher for each later turn of a client
   * @param prefix is set for a call on all keys with that prefix, which joins no group
   */
  constructor(
    public call: Call,
    readonly isWrite: boolean,
    readonly number: number,
    readonly prefix: string | null = null,
  ) {}

  /** Waits for these turns too. It takes them one at a time, so a wait needs no memory for each. */
  waitFor(earlier: Iterator<Turn>): void {
    this.#earlier = earlier;
    if (this.waitForNext()) this.waitsFor++;
  }

  /** Returns false if all turns of `waitFor` are over. */
  waitForNext(): boolean {
    for (;;) {
      const next = this.#earlier?.next();
      if (next === undefined || next.done === true) break;
      if (next.value.isOver) continue;
      (next.value.later ??= []).push(this);
      return true;
    }
    this.#earlier = null;
    return false;
  }
}
