import { backend } from '../api/backend.js';
import { pageTime } from './page-clock.js';

/** Playback speeds, slowest first; 1 is real time. */
export const speeds = [1 / 1_000, 1 / 100, 1 / 50, 1 / 20, 1 / 10, 1 / 5, 1, 10, 100];

/** The range of the playhead, page time. */
export interface Bounds {
  readonly from: number;
  readonly to: number;
  /** `to` is the present; otherwise it is the end of a recording. */
  readonly live: boolean;
  /** Nodes also report metrics from before `from`. */
  readonly metricsFrom?: number;
}

/** The time that the page shows: the present, or a time in the past. */
export class Playhead {
  #t = $state.raw<number | null>(null);
  #playing = $state(false);
  #speed = $state(1);

  constructor(readonly bounds: () => Bounds = () => ({ from: 0, to: pageTime(), live: true })) {}

  get isLive(): boolean {
    return this.#t === null;
  }

  /** The time that is shown, page time. While live, each call returns the current time. */
  get time(): number {
    return this.#t ?? this.bounds().to;
  }

  get playing(): boolean {
    return this.#t === null || this.#playing;
  }

  get speed(): number {
    return this.#speed;
  }

  set speed(speed: number) {
    this.#speed = speed;
  }

  /** Goes to the present, or to the end of a recording. */
  live(): void {
    const { live, to } = this.bounds();
    this.#t = live ? null : to;
    this.#playing = false;
    // The speed applies only to the past.
    if (live) this.#speed = 1;
  }

  /** Moves to a time. Playback continues from there. */
  seek(t: number): void {
    const { from, to } = this.bounds();
    this.#t = Math.min(Math.max(t, Math.min(from, to)), to);
  }

  pause(): void {
    this.#t ??= this.time;
    this.#playing = false;
  }

  play(): void {
    this.#playing = true;
  }

  /** Moves the playhead after this much real time, if it is playing. */
  advance(elapsedMs: number): void {
    if (this.#t === null || !this.#playing) return;
    const next = this.#t + elapsedMs * this.#speed;
    const { to, live } = this.bounds();
    this.#t = Math.min(next, to);
    if (next < to) return;
    // At the present, playback becomes live unless it is slower than the cluster's time. At the end of a recording, it stops.
    if (!live) this.#playing = false;
    else if (this.#speed >= backend().speed) this.live();
  }
}
