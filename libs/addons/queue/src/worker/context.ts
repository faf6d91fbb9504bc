import type { Client } from '@quorate/client';
import { backoffMs, hasCode, onAbort, pause, retry } from '@quorate/client/internals';
import { type Layout, newWorkerId } from '../layout.js';
import type { WorkSettings } from '../options.js';

/** After an error, a worker waits for about a second. */
const backoff = { firstMs: 1000, maxMs: 1000 };

/** What all parts of one worker share. */
export class WorkerContext {
  readonly id = newWorkerId();
  readonly #control = new AbortController();
  /** Aborts when the worker makes no more calls. */
  readonly ended: AbortSignal = this.#control.signal;
  /** The options of the worker's calls. */
  readonly callOptions: { readonly signal: AbortSignal; readonly timeoutMs: number };
  #isReported = false;

  constructor(
    readonly db: Client,
    readonly layout: Layout,
    readonly settings: WorkSettings,
  ) {
    this.callOptions = { signal: this.ended, timeoutMs: Math.max(settings.ttlMs, db.timeoutMs) };
  }

  end(reason?: unknown): void {
    this.#control.abort(reason);
  }

  /** Handles an error that concerns no single job. Only the first error reaches `onError`, until `recovered` is called. */
  interrupted(error: unknown): void {
    if (hasCode(error, 'closed')) this.end(error);
    if (this.ended.aborted || hasCode(error, 'aborted')) return;
    if (!this.#isReported) this.settings.onError(error);
    this.#isReported = true;
  }

  recovered(): void {
    this.#isReported = false;
  }

  /** Handles the error, and resolves when the worker should try again. */
  pauseAfter(error: unknown): Promise<void> {
    this.interrupted(error);
    return this.pause(backoffMs(0, backoff));
  }

  /** The pause ends early if the worker ends. */
  pause(ms: number): Promise<void> {
    return pause(ms, { signal: this.ended });
  }

  /** Repeats the call through outages, until the worker ends. */
  retry<T>(call: () => Promise<T>): Promise<T> {
    return retry(call, {
      ...backoff,
      signal: this.ended,
      onRetry: (error) => this.interrupted(error),
    });
  }
}

export function whenAborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => (signal.aborted ? resolve() : onAbort(signal, resolve)));
}
