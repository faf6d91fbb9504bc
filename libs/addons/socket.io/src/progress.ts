import { unnoticedMs } from './history.js';
import type { SavedSession, Silence } from './messages.js';

/**
 * What a connected socket was sent. A browser knows only the offset of its last event, which may be far older than the history.
 * The silences lead from that offset to a recent one.
 */
export class Progress {
  #lastTime = -Infinity;
  /** For a browser whose connection was already dead when a long silence ended. */
  #longSilence: Silence[] = [];

  constructor(
    private readonly since: number,
    private lastOffset: string | null,
  ) {}

  /** @param before the server's offset just before the event */
  onEvent(before: string, offset: string, now: number): void {
    if (this.lastOffset !== null && now - this.#lastTime > unnoticedMs) {
      this.#longSilence = [{ from: this.lastOffset, to: before }];
    }
    this.lastOffset = offset;
    this.#lastTime = now;
  }

  savedAt(offset: string): Pick<SavedSession, 'since' | 'silences'> {
    const last = this.lastOffset === null ? [] : [{ from: this.lastOffset, to: offset }];
    return { since: this.since, silences: [...last, ...this.#longSilence] };
  }
}
