import type { Place } from '../ordering/place.js';
import { Call, type CallTerms, type KnowsOutage } from '../routing/call.js';
import { type Deadline, withDeadline } from '../time/deadline.js';
import { contended } from './updates.js';

/** A client's open updates of one key. */
interface Queue {
  size: number;
  /** How many of them have left their place in the order of calls, but have not ended. */
  unplaced: number;
  /** Resolves when those have ended. */
  end: Promise<unknown>;
}

/**
 * Runs a client's updates of one key one after the other, because all but one of those that run
 * together would fail. Their places in the order of calls do that, until one waits for the user's
 * code. That update leaves its place, and the later ones leave theirs to wait for it here.
 *
 * A slow update keeps its turn until its timeout. If another passed it, it would have to start
 * again, and could run out of time.
 */
export class UpdateQueues {
  readonly #queues = new Map<string, Queue>();

  constructor(private readonly router: KnowsOutage) {}

  /** @param update must call `stepAside` before it waits for the user's code */
  async run<T>(
    key: string,
    place: Place,
    { timeoutMs, signal }: CallTerms,
    update: (deadline: Deadline, stepAside: () => void) => Promise<T>,
  ): Promise<T> {
    const queue = this.#queues.get(key) ?? { size: 0, unplaced: 0, end: Promise.resolve() };
    this.#queues.set(key, queue);
    const cause = queue.size++ > 0 ? contended(key) : null;
    place.failure = cause;
    const ended: PromiseWithResolvers<void> = Promise.withResolvers();
    const stepAside = () => {
      if (place.isLeft) return;
      queue.unplaced++;
      queue.end = queue.end.then(() => ended.promise);
      place.leave();
    };
    try {
      return await withDeadline(timeoutMs, async (deadline) => {
        await place.result;
        if (queue.unplaced > 0) {
          const wait = new Call<void>(deadline.terms(signal));
          wait.queuedFor = this.router;
          wait.failure = cause;
          void queue.end.then(() => wait.resolve());
          stepAside();
          await wait.result;
        }
        return update(deadline, stepAside);
      });
    } finally {
      if (place.isLeft) queue.unplaced--;
      if (--queue.size === 0) this.#queues.delete(key);
      ended.resolve();
      place.leave();
    }
  }
}
