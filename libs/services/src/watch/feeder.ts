import type { ResetReason } from '@quorate/contract';
import type { Change, KvStateMachine } from '@quorate/kv';
import type { Ending } from './endings.js';
import type { History } from './history.js';
import type { KeptChanges } from './kept-changes.js';
import { Replay } from './replay.js';
import { SelectedState } from './selected-state.js';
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
  end(ending: Ending): void;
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

  /** Starts the stream with the present state, which is that at `index`. It ends if there is no room for that. */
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

  /** Whether it waits for its reader at an index after which the history lacks changes. */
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
      applied: (index: number, changes: readonly Change[]) => this.#add(stream, index, changes),
      replaced: () => stream.end('history-missing'),
    };
    this.remove(stream);
    this.#streams.set(stream, this.machine.watch(watcher, stream.reader.selection));
    stream.reader.behindAfter = null;
  }

  #add(stream: FedStream, index: number, changes: readonly Change[]): void {
    this.#withRoom(stream, () => stream.reader.backlog.push(index, changes));
    stream.wake();
  }

  /** The history keeps these changes anyway, so they leave half of the room to new ones. */
  #addReplayed(stream: FedStream, index: number, changes: readonly Change[]): void {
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
