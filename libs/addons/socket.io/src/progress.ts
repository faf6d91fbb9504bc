import { deadConnectionMs } from './history.js';
import type { SavedSession, QuietPeriod } from './messages.js';

/**
 * Records which events a connected socket was sent. A browser knows only the offset of its last event, which may be far older than
 * the history. A quiet period shows that the socket had no event since then, so its recovery can start at a recent offset.
 */
export class Progress {
  #lastTime = -Infinity;
  /** The last long quiet period. If the connection died during that period, the browser still has the offset of its start. */
  #longQuietPeriod: QuietPeriod[] = [];

  /** @param since the number of messages in the topic when the session began */
  constructor(
    private readonly since: number,
    private lastOffset: string | null,
  ) {}

  /** @param before the server's offset just before the event */
  onEvent(before: string, offset: string, now: number): void {
    if (this.lastOffset !== null && now - this.#lastTime > deadConnectionMs) {
      this.#longQuietPeriod = [{ from: this.lastOffset, to: before }];
    }
    this.lastOffset = offset;
    this.#lastTime = now;
  }

  savedAt(offset: string): Pick<SavedSession, 'since' | 'silences'> {
    const last = this.lastOffset === null ? [] : [{ from: this.lastOffset, to: offset }];
    return { since: this.since, silences: [...last, ...this.#longQuietPeriod] };
  }
}
