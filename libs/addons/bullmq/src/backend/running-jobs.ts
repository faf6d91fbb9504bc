/** An application that calls `getNextJob` itself may never end its jobs through the same backend. Then the oldest are forgotten. */
const maxJobs = 100_000;

interface RunningJob {
  readonly id: string;
  readonly token: string;
}

/** What each result of `createBackend` has beside BullMQ's interface. */
export interface WithRunningJobs {
  readonly runningJobs: readonly RunningJob[];
  /** The ids of the jobs that have ended, while their end is being stored. */
  readonly endingJobs: readonly string[];
  /** From now on, each call of the worker fails after the client's timeout. */
  beginShutdown(): void;
}

/** The jobs that a worker has got, and whose end it has not begun to store. */
export class RunningJobs {
  readonly #tokens = new Map<string, string>();

  get all(): RunningJob[] {
    return Array.from(this.#tokens, ([id, token]) => ({ id, token }));
  }

  add({ id, token }: RunningJob): void {
    this.#tokens.set(id, token);
    if (this.#tokens.size <= maxJobs) return;
    const [oldest = id] = this.#tokens.keys();
    this.#tokens.delete(oldest);
  }

  /** After a stall, the same worker may have claimed the job again, with another token. */
  delete({ id, token }: RunningJob): void {
    if (this.#tokens.get(id) === token) this.#tokens.delete(id);
  }
}
