/** Memory that one request, stream or connection may keep alive. */
export interface Reservation {
  readonly bytes: number;
  /** Returns false, and keeps its size, if the budget has no room. Shrinking always succeeds. */
  resize(bytes: number): boolean;
  /** Further calls do nothing. */
  release(): void;
}

/** All memory that a node spends on its clients. Reserve before you allocate. */
export class Budget {
  #usedBytes = 0;

  constructor(readonly limitBytes: number) {}

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** null if the budget has no room. */
  reserve(bytes: number): Reservation | null {
    let isReleased = false;
    const reservation = {
      bytes: 0,
      resize: (wanted: number): boolean => {
        const more = wanted - reservation.bytes;
        if (more > 0 && (isReleased || this.#usedBytes + more > this.limitBytes)) return false;
        this.#usedBytes += more;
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
}
