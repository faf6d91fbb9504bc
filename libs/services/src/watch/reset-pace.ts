import type { KvStateMachine } from '@quorate/kv';
import { sizeOf } from './kept-changes.js';
import { selectedKeys } from './selected-state.js';
import type { WatchReader } from './watch-reader.js';

/** It is shorter than the default time limit of a client, so a watch that is refused still starts. */
const PACED_MS = 10_000;

/**
 * Resets that run together take longer, and so must keep more changes. If they all ran out of memory and all came back,
 * none would ever finish. So for a while after such a failure, large resets run one at a time.
 */
export class ResetPace {
  #pacedUntil = -Infinity;
  /** The latest large reset that was admitted in such a time. */
  #running: WatchReader | null = null;

  /** @param largeBytes a reset of this size takes several turns */
  constructor(
    private readonly machine: KvStateMachine,
    private readonly largeBytes: number,
  ) {}

  failed(now: number): void {
    this.#pacedUntil = now + PACED_MS;
  }

  /** Whether the stream may start now. */
  admit(reader: WatchReader, now: number): boolean {
    if (reader.dueReset === null || now >= this.#pacedUntil || !this.#isLarge(reader)) return true;
    const running = this.#running;
    if (running !== null && (running.dueReset !== null || running.isInReset)) return false;
    this.#running = reader;
    return true;
  }

  #isLarge({ selection }: WatchReader): boolean {
    let bytes = 0;
    for (const [key, stored] of selectedKeys(this.machine.keys, selection)) {
      bytes += sizeOf({ key, stored });
      if (bytes > this.largeBytes) return true;
    }
    return false;
  }
}
