/** Memory that one request, stream or connection may keep alive. */
export interface Reservation {
  readonly bytes: number;
  /** Returns false, and keeps its size, if the budget has no room. Shrinking always succeeds. */
  resize(bytes: number): boolean;
  /** Further calls do nothing. */
  release(): void;
}

/** A budget that another one is a part of. */
interface Whole {
  readonly budget: Budget;
  /** The part grows only while the whole uses at most this much. The rest is left to other parts. */
  readonly upToBytes: number;
}

/** Memory that a node spends on its clients. Reserve before you allocate. */
export class Budget {
  #usedBytes = 0;
  #refusals = 0;

  constructor(
    readonly limitBytes: number,
    private readonly whole: Whole | null = null,
  ) {}

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** How often this budget or one of its parts had no room. */
  get refusals(): number {
    return this.#refusals;
  }

  /** null if the budget has no room. */
  reserve(bytes: number): Reservation | null {
    let isReleased = false;
    const reservation = {
      bytes: 0,
      resize: (wanted: number): boolean => {
        const more = wanted - reservation.bytes;
        if (more > 0 && (isReleased || !this.#admits(more))) return false;
        this.#usedBytes += more;
        if (this.whole !== null) this.whole.budget.#usedBytes += more;
        reservation.bytes = wanted;
        return true;
      },
      release: (): void => {
        reservation.resize(0);
        isReleased = true;
      },
    };
    return reservation.resize(bytes) ? reservation : null;
  }

  #admits(bytes: number): boolean {
    const { whole } = this;
    const fitsWhole = whole === null || whole.budget.#usedBytes + bytes <= whole.upToBytes;
    if (fitsWhole && this.#usedBytes + bytes <= this.limitBytes) return true;
    this.#refusals++;
    if (whole !== null) whole.budget.#refusals++;
    return false;
  }
}
