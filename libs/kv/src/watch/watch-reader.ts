import { type Selection, selects } from '@quorate/contract';
import type { Change } from '../store/changes.js';
import { changeText, progressText } from './event-text.js';
import type { History } from './history.js';

/** A read ends after the piece with which its text reaches this length. */
const READ_LENGTH = 64 * 1024;
/** It also ends after it has looked at this many changes. */
const READ_CHANGES = 2000;

/** The place of one stream in the history, and its next events. It has no queue: the history is the buffer of all streams. */
export class WatchReader {
  /** Each selected change up to this index has been read, or is part of the reset. */
  #readUpTo: number;
  /** There is no selected change after this index. */
  #dueUpTo: number;
  #reset: Iterator<string> | null;
  #isProgressDue: boolean;

  /** @param reset the text of the state at `after`, if the stream starts with it */
  constructor(
    private readonly history: History,
    private readonly selection: Selection,
    private readonly clusterId: string,
    start: { after: number; appliedIndex: number; reset: Iterator<string> | null },
  ) {
    this.#readUpTo = start.after;
    this.#dueUpTo = start.appliedIndex;
    this.#reset = start.reset;
    // It tells a resumed stream that it has caught up.
    this.#isProgressDue = start.reset === null;
  }

  get hasMore(): boolean {
    return this.isInReset || this.#isBehind || this.#isProgressDue;
  }

  get isInReset(): boolean {
    return this.#reset !== null;
  }

  get #isBehind(): boolean {
    return this.#readUpTo < this.#dueUpTo;
  }

  /** Whether the history may have dropped the next change. Do not read then. */
  isLost(appliedIndex: number): boolean {
    return !this.isInReset && this.#isBehind && this.#readUpTo < this.history.floor(appliedIndex);
  }

  /** The entry at this index has a selected change. */
  changedAt(index: number): void {
    if (!this.#isBehind) this.#readUpTo = index - 1;
    this.#dueUpTo = index;
  }

  wantProgress(): void {
    this.#isProgressDue = true;
  }

  /** The next part of the stream, while there is more. It can be empty. */
  read(appliedIndex: number, jsonOf: (change: Change) => string): string {
    if (this.#reset !== null) return this.#readReset(this.#reset);
    if (this.#isBehind) return this.#readChanges(jsonOf);
    this.#isProgressDue = false;
    return progressText({ clusterId: this.clusterId, index: appliedIndex });
  }

  #readReset(pieces: Iterator<string>): string {
    let text = '';
    for (let piece = pieces.next(); piece.done !== true; piece = pieces.next()) {
      text += piece.value;
      if (text.length >= READ_LENGTH) return text;
    }
    this.#reset = null;
    return text;
  }

  #readChanges(jsonOf: (change: Change) => string): string {
    const { clusterId, selection } = this;
    let text = '';
    let seen = 0;
    for (const { index, changes } of this.history.after(this.#readUpTo)) {
      if (index > this.#dueUpTo) break;
      if (text.length >= READ_LENGTH || seen >= READ_CHANGES) return text;
      const selected = changes.filter((change) => selects(selection, change));
      if (selected.length > 0) text += changeText({ clusterId, index }, selected.map(jsonOf));
      seen += changes.length;
      this.#readUpTo = index;
    }
    this.#readUpTo = this.#dueUpTo;
    return text;
  }
}
