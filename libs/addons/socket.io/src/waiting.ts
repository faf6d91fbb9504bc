import { pauseUntil } from '@quorate/client/internals';

const retryMs = 1000;

export function pauseBeforeRetry(signal: AbortSignal): Promise<void> {
  return pauseUntil(performance.now() + retryMs, signal);
}

/** Calls that wait for a condition, each with a time limit. */
export class Waiters {
  readonly #checks = new Set<() => void>();

  /** Resolves with whether the condition became true in time. */
  until(isTrue: () => boolean, timeoutMs: number): Promise<boolean> {
    if (isTrue()) return Promise.resolve(true);
    return new Promise((resolve) => {
      const end = () => {
        clearTimeout(timer);
        this.#checks.delete(check);
        resolve(isTrue());
      };
      const check = () => {
        if (isTrue()) end();
      };
      const timer = setTimeout(end, timeoutMs);
      this.#checks.add(check);
    });
  }

  check(): void {
    for (const check of this.#checks) check();
  }
}
