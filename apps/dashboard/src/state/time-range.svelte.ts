import type { Span } from '../history/recording/kept-record.js';
import type { Playhead } from './playhead.svelte.js';

/** While it follows the present, the range widens with the history between these lengths, ms. */
const narrowestMs = 5_000;
const widestMs = 3_600_000;
/** A message takes less than a millisecond, so the user may zoom in this far, ms. */
const closestMs = 2;

/** The range of time that the band, the lanes and the charts show: all that is known, or a fixed range. */
export class TimeRange {
  #fixed = $state.raw<Span | null>(null);

  constructor(readonly playhead: Playhead) {}

  /** The fixed range; null while the range follows the present. */
  get fixed(): Span | null {
    return this.playhead.isLive ? null : this.#fixed;
  }

  /** The range of the time bar. It starts with the page's history, because the playhead cannot go further back. */
  ofBarAt(present: number): Span {
    return this.at(present, this.playhead.bounds().from);
  }

  /**
   * The visible range. It always contains the playhead.
   * @param present the latest moment that is known
   * @param first by default the first metrics, which can be older than the page
   */
  at(present: number, first = Math.min(this.#firstKnown(), present - narrowestMs)): Span {
    const length = Math.min(widestMs, Math.max(closestMs, present - first));
    const span = this.fixed ?? { from: present - length, to: present };
    if (this.playhead.isLive) return span;
    const t = this.playhead.time;
    return t < span.from || t > span.to ? around(t, span.to - span.from) : span;
  }

  /** Shows this range and moves the playhead into it. */
  look(span: Span): void {
    this.playhead.seek(Math.min(Math.max(this.playhead.time, span.from), span.to));
    this.fix(span);
  }

  /** Fixes the range while the page shows the past. */
  fix({ from, to }: Span): void {
    this.#fixed = around((from + to) / 2, Math.max(closestMs, to - from));
  }

  /** Moves the playhead. The range stops, so that the chosen time does not move away under the pointer. */
  seek(t: number): void {
    if (this.playhead.isLive) this.fix(this.ofBarAt(this.playhead.time));
    this.playhead.seek(t);
  }

  /** Goes to the present, or to the end of a recording. */
  showPresent(): void {
    const { from, to, live } = this.playhead.bounds();
    this.#fixed = live ? null : { from, to };
    this.playhead.live();
  }

  #firstKnown(): number {
    const { from, metricsFrom = from } = this.playhead.bounds();
    return Math.min(from, metricsFrom);
  }
}

function around(t: number, length: number): Span {
  return { from: t - length / 2, to: t + length / 2 };
}
