import { QuorateError } from '@quorate/client';
import { warnOnce } from '@quorate/client/internals';
import type { ClaimedJob } from './claims.js';
import type { WorkerContext } from './context.js';
import type { JobHandler } from '../options.js';

const longJobMinutes = 5;

export interface Failed {
  readonly type: 'threw' | 'timed-out';
  readonly error: unknown;
}

export type Outcome =
  | { readonly type: 'returned'; readonly result: unknown }
  | Failed
  | { readonly type: 'interrupted' };

/** One call of the handler. */
export class Attempt {
  /** Never rejects. The handler may still run afterwards, if it ignores its signal. */
  readonly outcome: Promise<Outcome>;
  #resolve!: (outcome: Outcome) => void;
  readonly #control = new AbortController();
  #hasReadSignal = false;
  #isOver = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(readonly job: ClaimedJob) {
    this.outcome = new Promise((resolve) => (this.#resolve = resolve));
  }

  start<T>(handler: JobHandler<T>, { settings: { timeoutMs }, layout }: WorkerContext): void {
    this.#timer =
      timeoutMs === undefined
        ? setTimeout(warnOfLongJob, longJobMinutes * 60_000, layout.name)
        : setTimeout(() => this.#timeOut(timeoutMs), timeoutMs);
    // A handler that has seen its signal abort may return or throw without having done its work.
    const settle = (outcome: Outcome) =>
      this.#end(
        this.#hasReadSignal && this.#control.signal.aborted ? { type: 'interrupted' } : outcome,
      );
    this.#call(handler).then(
      (result) => settle({ type: 'returned', result }),
      (error: unknown) => settle({ type: 'threw', error }),
    );
  }

  /** Aborts the job's signal. The attempt ends when the handler does. */
  abort(reason: unknown): void {
    if (!this.#isOver) this.#control.abort(reason);
  }

  /** Aborts the job's signal, and ends the attempt without waiting for the handler. */
  abandon(reason?: unknown): void {
    this.abort(reason);
    this.#end({ type: 'interrupted' });
  }

  async #call<T>(handler: JobHandler<T>): Promise<unknown> {
    const { data, running } = this.job;
    if (data === null) return undefined;
    const readSignal = () => {
      this.#hasReadSignal = true;
      return this.#control.signal;
    };
    return await handler({
      id: running.id,
      data: data.json() as T,
      attempt: running.attempts,
      get signal() {
        return readSignal();
      },
    });
  }

  #timeOut(timeoutMs: number): void {
    const message = `The handler has not ended within its timeoutMs of ${timeoutMs}. It may still run, but its writes will not be applied.`;
    const error = new QuorateError('timeout', message);
    this.abort(error);
    this.#end({ type: 'timed-out', error });
  }

  #end(outcome: Outcome): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
    this.#resolve(outcome);
  }
}

function warnOfLongJob(queue: string): void {
  warnOnce(
    `A job of the queue '${queue}' has run for ${longJobMinutes} minutes; list('running') shows it. A handler that hangs keeps its slot forever, unless the worker has the option timeoutMs.`,
  );
}
