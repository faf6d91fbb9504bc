import { errorBody, HttpError } from '@quorate/http';
import type { Reservation } from './budget.js';
import type { NodeBudget } from './node-budget.js';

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

/** What a service needs of the memory of a request. */
export interface Room {
  /** Reserves more. Returns null, or the error that refuses the request. */
  take(bytes: number): HttpError | null;
}

/** All that one request keeps alive, from its body to its answer. It grows in steps, and is released once. */
export class RequestMemory implements Room {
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

/** @param room undefined: the caller limits its memory itself. @throws HttpError if there is no room */
export function reserve(room: Room | undefined, bytes: number): void {
  const refusal = room?.take(bytes) ?? null;
  if (refusal !== null) throw refusal;
}

/**
 * Reserves what a query has just found. Many queries run in one turn, so this must happen before the next one does.
 * @throws HttpError if there is no room
 */
export function kept<T>(room: Room | undefined, found: T): T {
  if (room !== undefined) reserve(room, bytesIn(found));
  return found;
}

const FIELD_BYTES = 16;

/** About the memory of plain data. A large value of the store counts too: it outlives a later write to its key. */
export function bytesIn(data: unknown): number {
  if (typeof data === 'string' || data instanceof Uint8Array) return data.length;
  if (typeof data !== 'object' || data === null) return 0;
  let bytes = 0;
  for (const field of Object.values(data)) bytes += FIELD_BYTES + bytesIn(field);
  return bytes;
}
