import type { Budget, Reservation } from '../budget/budget.js';

/** A part of the budget with a limit of its own. */
export class Share {
  #usedBytes = 0;
  #minBytes = 0;
  #reservation: Reservation | null = null;

  constructor(
    private readonly budget: Budget,
    readonly limitBytes: number,
  ) {}

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** What it uses beyond that which is set aside. */
  get extraBytes(): number {
    return Math.max(0, this.#usedBytes - this.#minBytes);
  }

  /** Returns false, and takes nothing, if this share or the budget has no room. */
  take(bytes: number): boolean {
    const used = this.#usedBytes + bytes;
    return used <= this.limitBytes && this.#resize(used, this.#minBytes);
  }

  giveBack(bytes: number): void {
    this.#resize(this.#usedBytes - bytes, this.#minBytes);
  }

  /** Keeps this much reserved even while it is not used. Returns false if the budget has no room. */
  setAside(bytes: number): boolean {
    return this.#resize(this.#usedBytes, Math.min(bytes, this.limitBytes));
  }

  #resize(usedBytes: number, minBytes: number): boolean {
    this.#reservation ??= this.budget.reserve(0);
    if (this.#reservation?.resize(Math.max(usedBytes, minBytes)) !== true) return false;
    this.#usedBytes = usedBytes;
    this.#minBytes = minBytes;
    return true;
  }
}
