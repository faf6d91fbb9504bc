import type { Selection } from '@quorate/contract';
import { type Change, Watchers } from '@quorate/kv';
import type { History } from './history.js';

/** A step ends after it has looked at this many changes, or passed them on this often. */
const STEP_WORK = 4000;

/** Wants the selected changes after an index. */
export interface Latecomer {
  readonly selection: Selection;
  readonly after: number;
  applied(index: number, changes: readonly Change[]): void;
  /** It has got all changes so far. */
  caughtUp(): void;
  /** The history has dropped changes that it has not got. */
  lost(): void;
}

/**
 * Reads the history for all streams that are behind, in passes from the oldest cursor to the end. So a thousand streams
 * that resume together need one pass, and not one each.
 */
export class Replay {
  /** For the next pass. */
  readonly #waiting = new Set<Latecomer>();
  /** In this pass, but not reached yet. Ordered by their cursors. */
  #ahead = new Set<Latecomer>();
  /** Each with the function that removes its watcher. */
  readonly #reached = new Map<Latecomer, () => void>();
  readonly #watchers = new Watchers();
  /** The reached ones have got all changes up to this index. */
  #position = 0;
  #work = 0;

  constructor(private readonly history: History) {}

  get hasWork(): boolean {
    return this.#waiting.size + this.#ahead.size + this.#reached.size > 0;
  }

  /** @returns a function that removes it. Call it at the latest in `caughtUp` or `lost`. */
  add(latecomer: Latecomer): () => void {
    this.#waiting.add(latecomer);
    return () => {
      this.#waiting.delete(latecomer);
      this.#ahead.delete(latecomer);
      this.#reached.get(latecomer)?.();
      this.#reached.delete(latecomer);
    };
  }

  step(appliedIndex: number): void {
    if (this.#reached.size === 0) this.#jumpToNext();
    this.#reach(this.#position);
    if (this.#position < this.history.floor(appliedIndex)) {
      for (const latecomer of this.#reached.keys()) latecomer.lost();
      return;
    }
    this.#work = 0;
    for (const { index, changes } of this.history.after(this.#position)) {
      if (this.#work >= STEP_WORK || this.#reached.size === 0) return;
      this.#reach(index - 1);
      this.#watchers.applied(index, changes);
      this.#position = index;
      this.#work += changes.length;
    }
    for (const latecomer of [...this.#reached.keys(), ...this.#ahead]) latecomer.caughtUp();
  }

  #jumpToNext(): void {
    if (this.#ahead.size === 0) {
      this.#ahead = new Set([...this.#waiting].sort((a, b) => a.after - b.after));
      this.#waiting.clear();
    }
    const [next] = this.#ahead;
    this.#position = next?.after ?? Infinity;
  }

  /** From now on, those with a cursor up to `index` get their changes. */
  #reach(index: number): void {
    for (const latecomer of this.#ahead) {
      if (latecomer.after > index) return;
      const applied = (at: number, changes: readonly Change[]) => {
        this.#work += changes.length;
        latecomer.applied(at, changes);
      };
      const watcher = { applied, replaced: () => latecomer.lost() };
      this.#reached.set(latecomer, this.#watchers.add(watcher, latecomer.selection));
      this.#ahead.delete(latecomer);
    }
  }
}
