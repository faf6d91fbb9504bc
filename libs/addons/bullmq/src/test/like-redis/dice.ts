import { createHash } from 'node:crypto';

/** Random choices that depend only on the seed. */
export class Dice {
  #state: number;

  constructor(seed: string) {
    this.#state = createHash('sha256').update(seed).digest().readUInt32BE();
  }

  below(limit: number): number {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.#state / 2 ** 32) * limit);
  }

  oneIn(count: number): boolean {
    return this.below(count) === 0;
  }

  pick<const Values extends unknown[]>(...values: Values): Values[number] {
    return values[this.below(values.length)];
  }

  /** Keeps each field with a chance of one in `count`. */
  someOf<const Fields extends object>(fields: Fields, count = 2): Partial<Fields> {
    const kept = Object.entries(fields).filter(() => this.oneIn(count));
    return Object.fromEntries(kept) as Partial<Fields>;
  }

  /** Returns a range of positions. Its ends may be negative, lie outside the list, or be in the wrong order. */
  range(): [start: number, end: number] {
    return [this.pick(0, 0, 0, 1, 2, 50, -1, -2, -50), this.pick(-1, -1, 0, 1, 3, 120, -2, -50)];
  }
}
