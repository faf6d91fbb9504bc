import { QuorateError } from '@quorate/client';
import type { QueueAccess } from '../queue-access.js';
import { withOutcome } from '../steps/transaction-queue.js';

const maxSpare = 1000;
/** If a process needs numbers again within this time, it takes a larger block. */
const busyMs = 200;

interface Request {
  readonly count: number;
  readonly resolve: (first: number) => void;
  readonly reject: (error: unknown) => void;
}

/** Gives jobs their ids. A busy process takes a block from the queue's counter, so that producers do not conflict about that key. */
export class JobNumbers {
  #next = 1;
  #last = 0;
  #spare = 0;
  #takenAt = -Infinity;
  #requests: Request[] = [];

  constructor(private readonly access: QueueAccess) {}

  /** Takes `count` consecutive numbers, and returns the first. Calls resolve in order, also with a count of 0, so jobs keep their order. */
  take(count: number): Promise<number> {
    return new Promise((resolve, reject) => {
      if (this.#requests.push({ count, resolve, reject }) === 1) void this.#serve();
    });
  }

  forget(): void {
    this.#next = this.#last + 1;
  }

  async #serve(): Promise<void> {
    try {
      for (;;) {
        const firstUnserved = this.#requests.findIndex((request) => !this.#give(request));
        this.#requests = firstUnserved === -1 ? [] : this.#requests.slice(firstUnserved);
        if (firstUnserved === -1) return;
        await this.#takeBlock(this.#requests.reduce((sum, { count }) => sum + count, 0));
      }
    } catch (cause) {
      const error = cause instanceof QuorateError ? withOutcome(cause, 'not-applied') : cause;
      for (const { reject } of this.#requests.splice(0)) reject(error);
    }
  }

  #give({ count, resolve }: Request): boolean {
    if (this.#next + count > this.#last + 1) return false;
    resolve(this.#next);
    this.#next += count;
    return true;
  }

  async #takeBlock(needed: number): Promise<void> {
    const isBusy = performance.now() - this.#takenAt < busyMs;
    this.#spare = isBusy ? Math.min(2 * this.#spare + needed, maxSpare) : 0;
    const by = needed + this.#spare;
    const { lastId } = this.access.keys;
    const last = await this.access.call((db, options) => db.increment(lastId, { by, ...options }));
    if (last - by !== this.#last) this.#next = last - by + 1;
    this.#last = last;
    this.#takenAt = performance.now();
  }
}
