import type { LockRequest } from './locks.js';

/** The calls that wait for a lock at this node. This is not replicated. A hand-over wakes only the new holder. */
export class LockWaits {
  readonly #byRequest = new Map<string, Set<() => void>>();

  /** Calls `wake` when the request may have got the lock or ended. Returns a function that stops this. */
  add(request: LockRequest, wake: () => void): () => void {
    const id = idOf(request);
    const calls = this.#byRequest.getOrInsertComputed(id, () => new Set()).add(wake);
    return () => {
      if (calls.delete(wake) && calls.size === 0) this.#byRequest.delete(id);
    };
  }

  wake(request: LockRequest): void {
    for (const wake of this.#byRequest.get(idOf(request)) ?? []) wake();
  }

  wakeAll(): void {
    for (const calls of this.#byRequest.values()) for (const wake of calls) wake();
  }
}

const idOf = ({ name, lease, request }: LockRequest) => `${lease} ${request} ${name}`;
