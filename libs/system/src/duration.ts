import { unquoted } from './value-syntax.js';

/** From the largest to the smallest. Months and years have no fixed length. */
const units = [
  ['w|weeks?', 604_800_000],
  ['d|days?', 86_400_000],
  ['h|hrs?|hours?', 3_600_000],
  ['m|mins?|minutes?', 60_000],
  ['s|secs?|seconds?', 1000],
  ['ms|msecs?|millis|milliseconds?', 1],
] as const;

const amount = String.raw`\d+(?:\.\d+)?|\.\d+`;
const bareAmount = new RegExp(`^(?:${amount})$`);
const parts = new RegExp(
  `^${units.map(([names]) => `(?:(${amount}) *(?:${names}) *)?`).join('')}$`,
  'i',
);

/**
 * The milliseconds in a time such as `500ms`, `5 min` or `1h30m`. NaN for any other text, also for `1h30`.
 * @param bareUnit the unit of a number that stands alone
 */
export function durationIn(given: string, bareUnit: 's' | 'ms'): number {
  const text = unquoted(given);
  const found = parts.exec(bareAmount.test(text) ? text + bareUnit : text);
  if (found === null || text === '') return NaN;
  return Math.round(units.reduce((sum, [, ms], at) => sum + Number(found[at + 1] ?? 0) * ms, 0));
}
