import { type Client, QuorateError } from '@quorate/client';
import { Deadline, onAbort, ownReplicaOf } from '@quorate/client/internals';

/** Limits a worker's calls once its application is shutting down, because the cluster may be stopping too, and never respond. */
export class Shutdown {
  #hasBegun = false;
  /** For each open call, the function that starts its timeout. */
  readonly #waiting = new Set<() => void>();

  /** @param ended aborts when the backend is closed */
  constructor(
    private readonly db: Client,
    ended: AbortSignal,
    private readonly onTimeout: (error: QuorateError) => void,
  ) {
    const stopping = ownReplicaOf(db)?.stopping;
    if (stopping?.aborted) this.begin();
    else if (stopping) onAbort(ended, onAbort(stopping, this.begin));
  }

  readonly begin = (): void => {
    this.#hasBegun = true;
    for (const start of this.#waiting) start();
  };

  /** A call that has timed out continues until the backend is closed, so the calls on one job keep their order. */
  readonly limit = <T>(call: Promise<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      let deadline: Deadline | undefined;
      const start = () =>
        (deadline ??= new Deadline(this.db.timeoutMs, () => reject(this.#timeOut())));
      if (this.#hasBegun) start();
      else this.#waiting.add(start);
      void call.then(resolve, reject).then(() => {
        this.#waiting.delete(start);
        deadline?.stop();
      });
    });

  #timeOut(): QuorateError {
    const message = `The application is shutting down, and the store has not responded within ${this.db.timeoutMs} ms. The call may have been applied. An unfinished job loses no attempt, but may stall, which counts towards maxStalledCount.`;
    const error = new QuorateError('timeout', message, { outcome: 'unknown' });
    this.onTimeout(error);
    return error;
  }
}
