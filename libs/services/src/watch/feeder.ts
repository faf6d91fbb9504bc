import type { ResetReason, Selection } from '@quorate/contract';
import { Watchers, type StoreChange, type KvStateMachine } from '@quorate/kv';
import type { EndReason } from './event-text.js';
import type { History } from './history.js';
import { SelectedState } from './selected-state.js';
import type { KeptChanges } from './stream-memory.js';
import type { WatchReader } from './watch-reader.js';

/** A stream takes this much from the history at a time. */
const REPLAYED_BYTES = 256 * 1024;
/** When the backlogs are full, they shrink to this part, so that the streams are not sorted for each change. */
const SHRUNK_PART = 7 / 8;

export interface FedStream {
  readonly reader: WatchReader;
  /** Its reader has more, or has fallen behind. */
  wake(): void;
  /** Must call `remove`, and close the reader. */
  end(reason: EndReason): void;
}

/**
 * Fills the backlogs of the streams: with new changes, or from the history while a stream is behind. When memory runs
 * out, the streams that keep the most fall behind, or end.
 */
export class Feeder {
  readonly replay: Replay;
  /** Each stream that keeps something or gets changes, with the function that stops the changes. */
  readonly #streams = new Map<FedStream, (() => void) | null>();

  constructor(
    private readonly machine: KvStateMachine,
    history: History,
    private readonly kept: KeptChanges,
  ) {
    this.replay = new Replay(history);
  }

  /** Starts the stream with the present state, the state at `index`. The stream ends if there is no room for a reset. */
  reset(stream: FedStream, start: { index: number; reason: ResetReason }): void {
    const { reader } = stream;
    const state = new SelectedState(this.machine, reader.selection, this.kept);
    const stopKeeping = this.machine.store.keys.beforeChange(reader.selection, (former) =>
      this.#withRoom(stream, () => state.keep(former)),
    );
    reader.beginReset(start, state, stopKeeping);
    this.#follow(stream);
    this.#withRoom(stream, () => state.reserve());
  }

  /** Takes the next changes from the history, if the stream is behind. Call it when its backlog is empty. */
  catchUp(stream: FedStream): void {
    const { selection, behindAfter: after } = stream.reader;
    if (after === null || this.#streams.get(stream)) return;
    const stop = this.replay.add({
      selection,
      after,
      applied: (index, changes) => this.#addReplayed(stream, index, changes),
      caughtUp: () => {
        this.#follow(stream);
        stream.wake();
      },
      lost: () => stream.end('too-slow'),
    });
    this.#streams.set(stream, stop);
  }

  /** Whether the stream waits for its reader at an index after which the history lacks changes. */
  isLost(stream: FedStream, floor: number): boolean {
    return !this.#streams.get(stream) && (stream.reader.behindAfter ?? floor) < floor;
  }

  /** Gives this much memory back to the budget, or as much as it can. */
  free(bytes: number): void {
    const { share } = this.kept;
    if (bytes <= 0 || share.extraBytes === 0) return;
    const wantedBytes = Math.max(0, share.extraBytes - bytes);
    for (const stream of this.#largestFirst()) {
      if (share.extraBytes > wantedBytes) this.#evict(stream);
    }
  }

  remove(stream: FedStream): void {
    this.#streams.get(stream)?.();
    this.#streams.delete(stream);
  }

  #follow(stream: FedStream): void {
    const watcher = {
      applied: (index: number, changes: readonly StoreChange[]) =>
        this.#add(stream, index, changes),
      replaced: () => stream.end('history-missing'),
    };
    this.remove(stream);
    this.#streams.set(stream, this.machine.watch(watcher, stream.reader.selection));
    stream.reader.behindAfter = null;
  }

  #add(stream: FedStream, index: number, changes: readonly StoreChange[]): void {
    this.#withRoom(stream, () => stream.reader.backlog.push(index, changes));
    stream.wake();
  }

  /** The history keeps these changes anyway, so they leave half of the room to new changes. */
  #addReplayed(stream: FedStream, index: number, changes: readonly StoreChange[]): void {
    const { backlog } = stream.reader;
    const { usedBytes, limitBytes } = this.kept.share;
    const hasEnough = backlog.bytes >= REPLAYED_BYTES || usedBytes > limitBytes / 2;
    if (backlog.first === null) this.#add(stream, index, changes);
    else if (hasEnough || !backlog.push(index, changes)) this.#leaveBehind(stream, index - 1);
  }

  /** Afterwards `keep` has succeeded, or the stream has fallen behind or ended. */
  #withRoom(stream: FedStream, keep: () => boolean): void {
    if (keep()) return;
    const { share } = this.kept;
    const wantedBytes = share.usedBytes * SHRUNK_PART;
    let isEvicted = false;
    for (const other of this.#largestFirst()) {
      this.#evict(other);
      isEvicted ||= other === stream;
      if (share.usedBytes <= wantedBytes && (isEvicted || keep())) return;
    }
    if (!isEvicted && !keep()) stream.end('too-slow');
  }

  #largestFirst(): FedStream[] {
    return [...this.#streams.keys()]
      .filter(({ reader }) => reader.keptBytes > 0)
      .sort((a, b) => b.reader.keptBytes - a.reader.keptBytes);
  }

  #evict(stream: FedStream): void {
    const { reader } = stream;
    // A reset needs its former values, and the history would hardly last until its end.
    const dropped = reader.isInReset
      ? null
      : reader.backlog.dropAll({ exceptFirst: reader.isInEvent });
    if (dropped === null) stream.end('too-slow');
    else this.#leaveBehind(stream, dropped - 1);
  }

  #leaveBehind(stream: FedStream, after: number): void {
    this.remove(stream);
    this.#streams.set(stream, null);
    stream.reader.behindAfter = after;
    stream.wake();
  }
}

/** A step ends after it has looked at this many changes, or passed them on this often. */
const STEP_WORK = 4000;

/** A stream that is behind, and needs the selected changes after an index. */
interface Latecomer {
  readonly selection: Selection;
  readonly after: number;
  applied(index: number, changes: readonly StoreChange[]): void;
  /** The stream has got all changes so far. */
  caughtUp(): void;
  /** The history has dropped changes that the stream has not got. */
  lost(): void;
}

/**
 * Reads the history for all streams that are behind, in passes from the oldest cursor to the end. So a thousand streams
 * that resume together share one pass.
 */
class Replay {
  /** For the next pass. */
  readonly #waiting = new Set<Latecomer>();
  /** In this pass, but not reached yet. Ordered by their cursors. */
  #ahead = new Set<Latecomer>();
  /** Each with the function that removes its watcher. */
  readonly #reached = new Map<Latecomer, () => void>();
  readonly #watchers = new Watchers();
  /** The reached streams have got all changes up to this index. */
  #position = 0;
  #work = 0;

  constructor(private readonly history: History) {}

  get hasWork(): boolean {
    return this.#waiting.size + this.#ahead.size + this.#reached.size > 0;
  }

  /** @returns a function that removes the stream. Call the function at the latest in `caughtUp` or `lost`. */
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

  /** From now on, the streams with a cursor up to `index` get their changes. */
  #reach(index: number): void {
    for (const latecomer of this.#ahead) {
      if (latecomer.after > index) return;
      const applied = (at: number, changes: readonly StoreChange[]) => {
        this.#work += changes.length;
        latecomer.applied(at, changes);
      };
      const watcher = { applied, replaced: () => latecomer.lost() };
      this.#reached.set(latecomer, this.#watchers.add(watcher, latecomer.selection));
      this.#ahead.delete(latecomer);
    }
  }
}
