import type { LogWrite } from '../../core/effects.js';
import type { LogIndex } from '../../core/entry.js';
import { EntryBatch } from '../../core/entry-batch.js';

/** Consecutive frames of one segment. */
export interface Frames {
  /** Number of the segment. */
  readonly segment: number;
  /** Offset and sequence number of the first frame. */
  readonly position: number;
  readonly sequence: number;
  /** Size of all frames. */
  readonly bytes: number;
}

/** Frames in which only the first one replaces entries. They hold the log from `first` up to the next stretch. */
interface Stretch extends Frames {
  readonly first: LogIndex;
}

/** A larger stretch is a single frame. */
const stretchBytes = 256 * 1024;
/** A read ends with the stretch that starts this many frames after its first, so that it is decoded in a short turn. */
const maxReadFrames = 512;

/** Where the entries of the log are, in memory only. Has one item for many frames, because a log can have millions. */
export class FrameIndex {
  /** In the order of the log. */
  private stretches: Stretch[] = [];
  private lastIndex: LogIndex = 0;

  /**
   * Call this for each durable frame, in order.
   * @param first see `firstChangedBy`
   * @param lastIndex the end of the log after this frame
   */
  add(frame: Frames, first: LogIndex, lastIndex: LogIndex): void {
    if (first === Infinity) return;
    const { stretches } = this;
    const latest = stretches.at(-1);
    const continues = latest?.segment === frame.segment && first > this.lastIndex;
    const bytes = continues ? frame.position + frame.bytes - latest.position : Infinity;
    this.lastIndex = lastIndex;
    if (continues && bytes <= stretchBytes) {
      stretches[stretches.length - 1] = { ...latest, bytes };
      return;
    }
    while ((stretches.at(-1)?.first ?? -1) >= first) stretches.pop();
    stretches.push({ ...frame, first });
  }

  /** Frames of about `maxBytes` that hold the entries from `from` to `last`. null if the log lacks `from`. */
  find(from: LogIndex, maxBytes: number): (Frames & { readonly last: LogIndex }) | null {
    const { stretches } = this;
    let at = stretches.findLastIndex(({ first }) => first <= from);
    const start = stretches[at];
    if (start === undefined || from > this.lastIndex) return null;
    let { bytes } = start;
    for (let next = stretches[++at]; next !== undefined; next = stretches[++at]) {
      const withNext = next.position + next.bytes - start.position;
      const isNear = next.sequence - start.sequence <= maxReadFrames;
      if (next.segment !== start.segment || withNext > maxBytes || !isNear) {
        return { ...start, bytes, last: next.first - 1 };
      }
      bytes = withNext;
    }
    return { ...start, bytes, last: this.lastIndex };
  }

  /** Forgets the segments up to this number. */
  drop(segment: number): void {
    this.stretches = this.stretches.filter((stretch) => stretch.segment > segment);
  }
}

/** The lowest index that these writes add or replace: 0 if they replace the whole log, Infinity for none. */
export function firstChangedBy(batch: readonly LogWrite[]): LogIndex {
  let first = Infinity;
  for (const { base, entries } of batch) {
    if (base !== null) return 0;
    if (entries.length > 0) first = Math.min(first, EntryBatch.of(entries).indexAt(0));
  }
  return first;
}
