import type { NodeClock, StatusFrame } from '@quorate/contract';
import { agree, jumpMs, SkewMeter, skewOf } from './skew.js';

/** A machine's offset after the time `from` of its monotonic clock, which is the page time `t`. */
type Correction = readonly [from: number, t: number, offset: number];

export interface KnownClocks {
  /** Page time minus the monotonic clock of each machine, before its first correction. */
  readonly offsets: Readonly<Record<string, number>>;
  readonly runs: Readonly<Record<string, NodeClock>>;
  /** Recordings may lack this. */
  readonly corrections?: Readonly<Record<string, readonly Correction[]>>;
}

/** Corrections kept of each machine. A drift of 50 ppm causes that many in two days. */
export const maxCorrections = 2_000;
/** A machine's time never goes back. It runs at this speed until a lower offset has caught up. */
const slowSpeed = 0.01;
/** The bounds of a machine that is silent for this long miss the drift of the page's clock, ms. */
const silentMs = 60_000;

/**
 * Puts the times of all nodes on one axis, the page time. Processes of one machine share its monotonic clock, so their order is
 * exact. Different machines are aligned by their wall clocks, unless the arrivals of their reports contradict these.
 */
export class Clocks {
  readonly #offsets: Map<string, number>;
  readonly #runs: Map<string, NodeClock>;
  readonly #corrections: Map<string, readonly Correction[]>;
  readonly #meters = new Map<string, SkewMeter>();
  /** The latest converted time of each machine. A correction begins after it, so it changes nothing that is stored. */
  readonly #convertedUntil = new Map<string, number>();
  /** The page time and the skew of each machine's first live frame. */
  readonly #firsts = new Map<string, { readonly t: number; readonly skew: number }>();

  constructor({ offsets, runs, corrections = {} }: KnownClocks = { offsets: {}, runs: {} }) {
    this.#offsets = new Map(Object.entries(offsets));
    this.#runs = new Map(Object.entries(runs));
    this.#corrections = new Map(Object.entries(corrections));
  }

  /** The state, for recordings. */
  get known(): KnownClocks {
    return {
      offsets: Object.fromEntries(this.#offsets),
      runs: Object.fromEntries(this.#runs),
      corrections: Object.fromEntries(this.#corrections),
    };
  }

  note({ run, at, time, clock }: StatusFrame): void {
    if (this.#runs.has(run)) return;
    this.#runs.set(run, clock);
    if (!this.#offsets.has(clock.machine)) {
      this.#offsets.set(clock.machine, time - at - clock.origin);
    }
  }

  /** Corrects a machine's offset by a noted, live frame that was sent between two page times. */
  align(frame: StatusFrame, sentAfter: number, t: number): void {
    const { machine, origin } = frame.clock;
    const meter = this.#meters.get(machine) ?? new SkewMeter(frame.time - frame.at - origin);
    const isNew = !this.#meters.has(machine);
    const all = [...this.#meters.set(machine, meter).values()];
    const possiblyEqual = all.filter((other) => isNew || agree(meter, other));
    meter.measure(frame, sentAfter, t);
    for (const other of possiblyEqual) other.widenTo(meter);
    // Silent machines are grouped last, so that they cannot split the others.
    all.sort((a, b) => Number(t - a.heardAt > silentMs) - Number(t - b.heardAt > silentMs));
    const skew = skewOf(meter, all);
    if (!isNew) this.#correct(machine, meter.wall + skew);
    else {
      this.#firsts.set(machine, { t: frame.time + skew, skew });
      this.#offsets.set(machine, meter.wall + skew);
    }
    this.#convert(machine, frame.at + origin);
  }

  /** Whether times of this run can be converted. */
  knows(run: string): boolean {
    return this.#runs.has(run);
  }

  /** @param at of the run's own clock; @returns page time, or NaN for a run that is not known */
  timeOf(run: string, at: number): number {
    const clock = this.#runs.get(run);
    return clock ? this.#convert(clock.machine, at + clock.origin) : NaN;
  }

  /** The page time of an event or a sample. Only its wall clock shows a sleep from before the page was opened. */
  dateOf(run: string, { at, time }: { readonly at: number; readonly time: number }): number {
    const clock = this.#runs.get(run);
    if (!clock) return time;
    const [t, first] = [this.timeOf(run, at), this.#firsts.get(clock.machine)];
    return first && t < first.t && time + first.skew < t - jumpMs ? time + first.skew : t;
  }

  #convert(machine: string, at: number): number {
    this.#convertedUntil.set(machine, Math.max(at, this.#convertedUntil.get(machine) ?? at));
    const correction = this.#corrections.get(machine)?.findLast(([from]) => from < at);
    if (!correction) return at + (this.#offsets.get(machine) ?? NaN);
    const [from, t, offset] = correction;
    return Math.max(at + offset, t + (at - from) * slowSpeed);
  }

  #correct(machine: string, offset: number): void {
    const before = this.#corrections.get(machine) ?? [];
    if (offset === (before.at(-1)?.[2] ?? this.#offsets.get(machine))) return;
    const from = this.#convertedUntil.get(machine) ?? 0;
    const all = [...before, [from, this.#convert(machine, from), offset] as const];
    const dropped = all.length > maxCorrections && all.shift();
    if (dropped) this.#offsets.set(machine, dropped[2]);
    this.#corrections.set(machine, all);
  }
}
