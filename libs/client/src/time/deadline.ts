import { maxTimeoutMs } from './pause.js';

/** The options that end a call. */
export interface Terms {
  readonly timeoutMs: number;
  readonly signal: AbortSignal | undefined;
}

const parts = 4;

/**
 * A time limit that a blocked process does not use up. While code runs without a break, no request is sent and no answer
 * is read, so that time says nothing about the cluster.
 *
 * The time passes in four parts, each with its own timer, and the time by which a timer is late does not count. If the
 * last timer is late, an answer may wait unread, so the limit grows once more: by that delay, and at most by one part.
 */
export class Deadline {
  readonly #partMs: number;
  /** The time that is left after the present timer. */
  #laterMs: number;
  #dueAt = Infinity;
  #hasGrown = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /**
   * Call `stop` when the work has ended, or use `withDeadline`.
   * @param ms may be Infinity
   * @param onEnd runs when the time has passed. Only a deadline with this function keeps Node.js running.
   */
  constructor(
    ms: number,
    private readonly onEnd?: () => void,
  ) {
    this.#partMs = Math.min(Math.ceil(ms / parts), maxTimeoutMs);
    this.#laterMs = ms;
    if (ms !== Infinity || onEnd !== undefined) this.#startTimer();
  }

  /** 0 when the time has passed. */
  get leftMs(): number {
    const lateMs = performance.now() - this.#dueAt;
    return lateMs < 0 ? this.#laterMs - lateMs : this.#laterMs || this.#extraMs(lateMs);
  }

  /** The options for the next call. Its time is at least 1 ms, also after the deadline. */
  terms(signal?: AbortSignal): Terms {
    return { timeoutMs: Math.max(Math.round(this.leftMs), 1), signal };
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #startTimer(): void {
    const ms = Math.min(this.#partMs, this.#laterMs);
    this.#laterMs -= ms;
    this.#dueAt = performance.now() + ms;
    this.#timer = setTimeout(() => this.#endPart(), ms);
    // In a browser, a timer is a number.
    if (this.onEnd === undefined && typeof this.#timer === 'object') this.#timer.unref();
  }

  #endPart(): void {
    if (this.#laterMs === 0) {
      this.#laterMs = this.#extraMs(performance.now() - this.#dueAt);
      this.#hasGrown = true;
    }
    if (this.#laterMs > 0) return this.#startTimer();
    this.#dueAt = -Infinity;
    this.onEnd?.();
  }

  #extraMs(lateMs: number): number {
    return this.#hasGrown ? 0 : Math.min(Math.max(Math.floor(lateMs), 0), this.#partMs);
  }
}

/** Gives several calls in a row one time limit. The task must pass `deadline.terms()` to each of them. */
export async function withDeadline<T>(
  ms: number,
  task: (deadline: Deadline) => Promise<T>,
): Promise<T> {
  const deadline = new Deadline(ms);
  try {
    return await task(deadline);
  } finally {
    deadline.stop();
  }
}
