import { errorBody, HttpError } from '@quorate/http';
import { isBytes } from '@quorate/raft/internals';

/** Memory that one request, stream or connection may keep alive. */
export interface Reservation {
  readonly bytes: number;
  /** Returns false, and keeps its size, if the budget has no room. Shrinking always succeeds. */
  resize(bytes: number): boolean;
  /** Further calls do nothing. */
  release(): void;
}

/** The budget to which a smaller budget belongs. */
interface Whole {
  readonly budget: Budget;
  /** The part grows only while the whole uses at most this much. The rest is left to other parts. */
  readonly upToBytes: number;
  /** No client is refused when the part is full. */
  readonly isOptional: boolean;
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
    if (whole?.isOptional === false) whole.budget.#refusals++;
    return false;
  }
}

/**
 * The one budget of a node. As it fills, large requests are refused first, then streams, then small requests. The last
 * part is left to connections and lease renewals.
 */
export class NodeBudget extends Budget {
  /**
   * What a request needs beyond the size of a small request. This part has a lower limit, because large requests also
   * leave much garbage.
   */
  readonly largeRequests = this.#part(13 / 16, 1 / 2);
  /** Whatever may last for ever: watches, waits for locks, downloads and dashboards. */
  readonly streams = this.#part(14 / 16);
  /** What stream clients leave unread beyond one update. The limit is low, so that they cannot keep other clients out. */
  readonly backlogs = this.#part(14 / 16, 1 / 4);
  readonly smallRequests = this.#part(15 / 16);
  readonly connections = this.#part(1, 2 / 3);
  /** Open channels. Without room here, clients use HTTP. */
  readonly channels = this.#part(1 / 2, 1 / 8, true);
  /** The requests on channels have their own part, so that open channels cannot take their room. */
  readonly channelRequests = this.#part(5 / 8, 1 / 8, true);

  /** Streams, connections and channels do not end by themselves. What they use beyond this share could keep large requests out. */
  get lastingExcessBytes(): number {
    const lasting = [this.streams, this.connections, this.channels, this.channelRequests];
    return lasting.reduce((sum, part) => sum + part.usedBytes, 0) - (this.limitBytes * 11) / 16;
  }

  /** The numbers are shares of this budget: how full the whole may be, and what the part may use itself. */
  #part(upTo: number, own = 1, isOptional = false): Budget {
    const whole = { budget: this, upToBytes: upTo * this.limitBytes, isOptional };
    return new Budget(own * this.limitBytes, whole);
  }
}

/** The reservation of a connection covers this much of its request. So a tiny request is never refused. */
export const TINY_REQUEST_BYTES = 8 * 1024;
export const SMALL_REQUEST_BYTES = 256 * 1024;

/** The refusal of anything that the budget has no room for. */
export const overloaded = new HttpError(
  429,
  errorBody(
    'overloaded',
    'This node has no memory left for this request. Nothing was changed. Send it again later, or to another node.',
    { retryable: true },
  ),
);

/** The part of `RequestMemory` that a service needs. */
export interface MemoryAllowance {
  /** Reserves more. Returns null, or the error that refuses the request. */
  take(bytes: number): HttpError | null;
}

/** All that one request keeps alive, from its body to its answer. It grows in steps, and is released once. */
export class RequestMemory implements MemoryAllowance {
  #bytes = 0;
  #small: Reservation | null = null;
  #large: Reservation | null = null;
  #isReleased = false;

  constructor(private readonly budget: NodeBudget) {}

  get bytes(): number {
    return this.#bytes;
  }

  take(bytes: number): HttpError | null {
    return this.resize(this.#bytes + bytes) ? null : overloaded;
  }

  /** Returns false, and keeps its size, if the budget has no room. */
  resize(bytes: number): boolean {
    if (this.#isReleased) return false;
    if (bytes > TINY_REQUEST_BYTES || this.#small !== null) {
      const small = (this.#small ??= this.budget.smallRequests.reserve(0));
      const large = (this.#large ??= this.budget.largeRequests.reserve(0));
      if (small === null || large === null) return false;
      const before = small.bytes;
      const smallBytes = Math.min(bytes, SMALL_REQUEST_BYTES);
      if (!small.resize(Math.max(0, smallBytes - TINY_REQUEST_BYTES))) return false;
      if (!large.resize(bytes - smallBytes)) {
        small.resize(before);
        return false;
      }
    }
    this.#bytes = bytes;
    return true;
  }

  release(): void {
    this.#isReleased = true;
    this.#small?.release();
    this.#large?.release();
  }
}

/** @param memory undefined: the caller limits its memory itself. @throws HttpError if the budget is exhausted */
export function reserve(memory: MemoryAllowance | undefined, bytes: number): void {
  const refusal = memory?.take(bytes) ?? null;
  if (refusal !== null) throw refusal;
}

/**
 * Reserves what a query has just found. Many queries run in one turn, so call this before the next query runs.
 * @throws HttpError if there is no room
 */
export function kept<T>(memory: MemoryAllowance | undefined, found: T): T {
  if (memory !== undefined) reserve(memory, bytesIn(found));
  return found;
}

const FIELD_BYTES = 16;

/** About the memory of plain data. A large value of the store counts too: it outlives a later write to its key. */
export function bytesIn(data: unknown): number {
  if (typeof data === 'string' || isBytes(data)) return data.length;
  if (typeof data !== 'object' || data === null) return 0;
  let bytes = 0;
  for (const field of Object.values(data)) bytes += FIELD_BYTES + bytesIn(field);
  return bytes;
}
