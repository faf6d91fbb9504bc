import { maxTimeoutMs, onAbort } from '@quorate/client/internals';

/** Lets callers wait for a condition, which is checked at each ring. */
export class Bell {
  readonly #checks = new Set<() => void>();

  ring(): void {
    for (const check of this.#checks) check();
  }

  /** Returns false if the time has passed or the signal has aborted first. Fake timers move this time, as they move a job's delay. */
  until(isMet: () => boolean, ms: number, signal: AbortSignal): Promise<boolean> {
    if (signal.aborted || isMet()) return Promise.resolve(!signal.aborted);
    return new Promise((resolve) => {
      const end = (result: boolean) => {
        clearTimeout(timer);
        stopListening();
        this.#checks.delete(check);
        resolve(result);
      };
      const check = () => {
        if (isMet()) end(true);
      };
      const timer = setTimeout(() => end(false), Math.min(Math.ceil(ms), maxTimeoutMs));
      const stopListening = onAbort(signal, () => end(false));
      this.#checks.add(check);
    });
  }
}
