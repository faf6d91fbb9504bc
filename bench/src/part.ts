import { median } from './stats.js';

/** One measured figure. */
export interface Row {
  readonly name: string;
  readonly value: string;
  /** What the figure should be, and whether it is. Most figures of other systems have no target. */
  readonly target?: { readonly text: string; readonly passed: boolean };
  /** The figure's place and text in the table of the project's README, if it is there. */
  readonly cell?: { readonly row: string; readonly column: string; readonly text: string };
}

/** The settings that all parts share. Each part has its other sizes in its own file. */
export interface Run {
  /** Directory of the volumes, on the disk that is to be measured. */
  readonly dir: string;
  /** Whether to measure with smaller sizes, and fewer and shorter rounds. */
  readonly quick: boolean;
  /** How often a load is measured, and for how many seconds each time. */
  readonly rounds: number;
  readonly seconds: number;
  /** Number of keys from which the loads choose. */
  readonly keys: number;
  /** Selects the loads of `http`, `delay` and `versions` by their names. */
  readonly loads: RegExp;
  /** Failures of a leader for each system and signal. */
  readonly failovers: number;
  /** The built package of another version, with which `versions`, `typed` and the add-ons' parts compare. */
  readonly beside: string | undefined;
  readonly progress: (text: string) => void;
}

/** A part of the benchmark. While it measures one cluster, all its other clusters are paused or stopped. */
export type Part = (run: Run) => Promise<Row[]>;

export const whole = (number: number): string => number.toFixed(0);
export const percent = (share: number): string => `${whole(100 * share)} %`;
export const megabytes = (bytes: number): string => `${whole(bytes / 1e6)} MB`;
export const mebibytes = (bytes: number): string => `${whole(bytes / 2 ** 20)} MiB`;

const threeDigits = new Intl.NumberFormat('en', { maximumSignificantDigits: 3 });

/** The median of the rounds, and then their lowest and highest value: "1,200 ms (980–1,310)". */
export function withRange(rounds: readonly number[], unit = ''): string {
  const [middle, lowest, highest] = [median(rounds), Math.min(...rounds), Math.max(...rounds)].map(
    (figure) => threeDigits.format(figure),
  );
  return `${middle}${unit} (${lowest}–${highest})`;
}
