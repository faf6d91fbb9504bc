import { untrack } from 'svelte';
import type { Playhead } from './playhead.svelte.js';
import type { Router } from './router.svelte.js';
import { Throttle } from './throttle.js';
import type { TimeRange } from './time-range.svelte.js';

/** Browsers limit how often the address may change, ms. */
const spacingMs = 500;

/** The parameters that contain a time; null for a missing one. */
interface TimeParams extends Readonly<Record<string, string | null>> {
  readonly t: string | null;
  readonly from: string | null;
  readonly to: string | null;
}

/** Keeps the playhead and a fixed range in the address, and follows a link that names a time. */
export class TimeInAddress {
  readonly #put = new Throttle(spacingMs, () => this.#set());
  /** An address that this page wrote itself is not a link to follow. */
  #written: string | null = null;

  constructor(
    readonly router: Router,
    readonly playhead: Playhead,
    readonly range: TimeRange,
  ) {}

  /**
   * Moves the playhead to the time in the address. A time before the page's history leads to live.
   */
  read(): void {
    const { t, from, to } = this.router.params;
    if (t === undefined || t === this.#written) return;
    const [at, first, last] = [t, from, to].map(momentOf);
    this.#written = t;
    untrack(() => {
      const bounds = this.playhead.bounds();
      if (bounds.live && typeof at === 'number' && at < bounds.from) return this.playhead.live();
      if (typeof at === 'number') this.playhead.seek(at);
      if (typeof first === 'number' && typeof last === 'number' && first < last) {
        this.range.fix({ from: first, to: last });
      }
    });
  }

  /** Writes the time of the playhead into the address, with a short delay. */
  write(): void {
    const { params } = this.router;
    const wanted = Object.entries(this.#wanted());
    if (wanted.every(([name, value]) => (params[name] ?? null) === value)) return;
    untrack(() => this.#put.request());
  }

  stop(): void {
    this.#put.cancel();
  }

  #set(): void {
    const wanted = this.#wanted();
    this.#written = wanted.t;
    this.router.set(wanted);
  }

  #wanted(): TimeParams {
    const { isLive, time } = this.playhead;
    if (isLive) return { t: null, from: null, to: null };
    const { fixed } = this.range;
    return {
      t: textOf(time),
      from: fixed && textOf(fixed.from),
      to: fixed && textOf(fixed.to),
    };
  }
}

/** Keeps fractions of a millisecond, because most messages take less than one. */
const textOf = (t: number) => String(Math.round(t * 1_000) / 1_000);

function momentOf(text: string | undefined): number | null {
  const t = Number(text);
  return text === undefined || text === '' || !Number.isFinite(t) ? null : t;
}
