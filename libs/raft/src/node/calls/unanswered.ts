import type { NodeId } from '../../core/entry.js';

/** Calls that were sent to the core as one request. */
export interface Handed<C> {
  readonly id: number;
  readonly calls: readonly C[];
  /** The leader when the request was sent. It has to answer. */
  readonly leader: NodeId | null;
}

/**
 * Requests that the core has not answered yet, in the order in which they were sent. Answers usually arrive in the
 * same order. An array and not a Map, for the reason given at `OpenCalls`.
 */
export class Unanswered<H extends Handed<unknown>> {
  private requests: H[] = [];

  get size(): number {
    return this.requests.length;
  }

  get all(): readonly H[] {
    return this.requests;
  }

  add(handed: H): void {
    this.requests.push(handed);
  }

  /** Removes and returns the request with this id. undefined if it was removed because its calls had ended. */
  take(id: number): H | undefined {
    const at = this.requests.findIndex((handed) => handed.id === id);
    return at === -1 ? undefined : this.requests.splice(at, 1)[0];
  }

  /** Removes and returns all requests for which the condition holds. */
  takeWhere(isWanted: (handed: H) => boolean): readonly H[] {
    const taken: H[] = [];
    const left: H[] = [];
    for (const handed of this.requests) (isWanted(handed) ? taken : left).push(handed);
    this.requests = left;
    return taken;
  }

  clear(): void {
    this.requests = [];
  }
}
