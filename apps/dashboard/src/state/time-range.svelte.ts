import type { Span } from '../history/recording/kept-record.js';
import type { Playhead } from './playhead.svelte.js';

/** Selectable lengths, ms. `whole` is everything known. */
export const lengths = [60_000, 300_000, 900_000, 3_600_000] as const;

const shortestMs = 2;
const longestMs = 7 * 24 * 3_600_000;

/** The range of time that time bar, timeline and charts show: the last minutes, or a fixed range. */
export class TimeRange {
  #fixed = $state.raw<Span | null>(null);
  /** Null until the user chooses a length. */
  #lengthMs = $state<number | null>(null);

  constructor(readonly playhead: Playhead) {}

  /** The fixed range; null while the range follows the present. */
  get fixed(): Span | null {
    return this.playhead.isLive ? null : this.#fixed;
  }

  get lengthMs(): number {
    if (this.fixed) return this.fixed.to - this.fixed.from;
    return this.#lengthMs ?? this.#fitting();
  }

  /** The visible range. It always contains the playhead. @param present the latest moment that is known */
  at(present: number): Span {
    const span = this.fixed ?? { from: present - this.lengthMs, to: present };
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
    const length = Math.min(longestMs, Math.max(shortestMs, to - from));
    const middle = (from + to) / 2;
    this.#fixed = { from: middle - length / 2, to: middle + length / 2 };
  }

  /** Follows the present with this length; shows all of a recording. */
  follow(lengthMs = this.#lengthMs): void {
    const { from, to, live } = this.playhead.bounds();
    this.#lengthMs = lengthMs;
    this.#fixed = live ? null : { from, to };
  }

  /** Shows a range of this length, up to the present or around the playhead. */
  show(lengthMs: number): void {
    if (this.playhead.isLive) this.follow(lengthMs);
    else this.fix(around(this.playhead.time, lengthMs));
  }

  /** Multiplies the length of the range. The playhead keeps its place on the screen. */
  zoom(factor: number): void {
    const t = this.playhead.time;
    const { from, to } = this.at(this.playhead.bounds().to);
    if (this.playhead.isLive) {
      this.follow(Math.min(longestMs, Math.max(1_000, (to - from) * factor)));
      return;
    }
    this.fix({ from: t - (t - from) * factor, to: t + (to - t) * factor });
  }

  /** In its first minute, a cluster would take only a small part of a longer range. */
  #fitting(): number {
    const { from, to, metricsFrom = from } = this.playhead.bounds();
    return to - Math.min(from, metricsFrom) < lengths[0] ? lengths[0] : lengths[1];
  }
}

function around(t: number, length: number): Span {
  return { from: t - length / 2, to: t + length / 2 };
}
