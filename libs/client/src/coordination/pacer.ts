import { onAbort } from '../routing/on-abort.js';

const maxStarting = 64;
/** After this time a task no longer counts, because it may wait for a lock or for the end of an outage. */
const startingMs = 250;

/** Starts tasks in order, a few at a time. Thousands of new connections at once would delay all answers and renewals. */
export class Pacer {
  readonly #queue = new Set<() => void>();
  #starting = 0;

  /** If the signal aborts, the task starts at once, so that it can report that. */
  async run<T>(task: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    if (this.#starting < maxStarting || signal?.aborted === true) this.#starting++;
    else await this.#turn(signal);
    let isCounted = true;
    const passOn = () => {
      if (!isCounted) return;
      isCounted = false;
      const [next] = this.#queue;
      if (--this.#starting < maxStarting) next?.();
    };
    const timer = setTimeout(passOn, startingMs);
    try {
      return await task();
    } finally {
      clearTimeout(timer);
      passOn();
    }
  }

  #turn(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
      const start = () => {
        this.#queue.delete(start);
        stopListening?.();
        this.#starting++;
        resolve();
      };
      const stopListening = signal && onAbort(signal, start);
      this.#queue.add(start);
    });
  }
}
