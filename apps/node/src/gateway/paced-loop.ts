/** The task runs at most 20 times per second. */
const MIN_PAUSE_MS = 50;
/** The task runs at least twice per second, so that the dashboard shows that the node is alive. */
const MAX_PAUSE_MS = 500;
/** The pause after a run is this many times as long as the run, within the limits above. */
const PAUSE_PER_RUN = 500;

/**
 * Runs a task repeatedly and waits longer after a slow run. So a busy node spends little time on the task. While
 * the task is urgent, it runs after the shortest pause.
 */
export class PacedLoop {
  #timer: NodeJS.Timeout | undefined;
  #pausedUntil = 0;

  constructor(
    private readonly run: () => void,
    private readonly isUrgent: () => boolean,
  ) {
    this.#wait();
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #wait(): void {
    this.#timer = setTimeout(() => this.#runIfDue(), MIN_PAUSE_MS);
  }

  #runIfDue(): void {
    const startedAt = performance.now();
    if (startedAt >= this.#pausedUntil || this.isUrgent()) {
      this.run();
      const endedAt = performance.now();
      this.#pausedUntil = endedAt + Math.min(MAX_PAUSE_MS, (endedAt - startedAt) * PAUSE_PER_RUN);
    }
    this.#wait();
  }
}
