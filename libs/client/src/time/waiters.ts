import { onAbort } from './on-abort.js';
import { maxTimeoutMs } from './pause.js';

/** Callers that wait for a condition, each with a time limit. Fake timers move that time. */
export class Waiters {
  readonly #checks = new Set<() => void>();

  /** Resolves with whether the condition became true in time, and before the signal aborted. */
  until(isTrue: () => boolean, timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    if (signal?.aborted === true) return Promise.resolve(false);
    if (isTrue()) return Promise.resolve(true);
    return new Promise((resolve) => {
      const end = (result: boolean) => {
        clearTimeout(timer);
        stopListening?.();
        this.#checks.delete(check);
        resolve(result);
      };
      const check = () => {
        if (isTrue()) end(true);
      };
      const timer = setTimeout(() => end(isTrue()), Math.min(Math.ceil(timeoutMs), maxTimeoutMs));
      const stopListening = signal && onAbort(signal, () => end(false));
      this.#checks.add(check);
    });
  }

  /** Call this after each change that may make a condition true. */
  check(): void {
    for (const check of this.#checks) check();
  }
}
