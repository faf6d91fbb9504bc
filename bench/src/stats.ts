import type { Outcome } from './load/load.js';

/** The middle value; for an even number of values, the mean of the two middle values. */
export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** Quantile with linear interpolation. @param share from 0 to 1 */
export function quantile(values: readonly number[], share: number): number {
  if (values.length === 0) return NaN;
  const sorted = [...values].sort((a, b) => a - b);
  const place = (sorted.length - 1) * share;
  const low = sorted[Math.floor(place)] ?? NaN;
  const high = sorted[Math.ceil(place)] ?? NaN;
  return low + (high - low) * (place - Math.floor(place));
}

/**
 * The median ratio of the two values of each round. Both values of a round were measured within seconds, so the
 * changing speed of the machine affects them equally.
 */
export function ratio(ours: readonly number[], theirs: readonly number[]): number {
  return median(ours.map((one, at) => one / (theirs[at] ?? NaN)));
}

/** (highest - lowest) / median */
export function spread(values: readonly number[]): number {
  if (values.length < 2) return 0;
  return (Math.max(...values) - Math.min(...values)) / median(values);
}

/** The standard error of the median, estimated from the interquartile range. */
export function uncertainty(values: readonly number[]): number {
  const interquartileRange = quantile(values, 0.75) - quantile(values, 0.25);
  // In a normal distribution, this range is 1.35 standard deviations wide, and the standard error of the median is
  // 1.25 times that of the mean.
  return ((1.25 / 1.35) * interquartileRange) / Math.sqrt(values.length);
}

/** The median of each value over all rounds, and the sum of the errors. */
export function medianOutcome(rounds: readonly Outcome[]): Outcome {
  return {
    rate: median(rounds.map(({ rate }) => rate)),
    p50: median(rounds.map(({ p50 }) => p50)),
    p99: median(rounds.map(({ p99 }) => p99)),
    errors: rounds.reduce((sum, { errors }) => sum + errors, 0),
  };
}
