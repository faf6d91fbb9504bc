import type { Unit } from '../logic/measures.js';
import { integer } from '../../../text/notation.js';

/** Size of one displayed unit in the unit of the samples. */
const scales: Partial<Record<Unit, number>> = { kib: 1024, mib: 1024 * 1024, share: 0.01 };

export function scaled(figure: number, unit: Unit): number {
  return figure / (scales[unit] ?? 1);
}

/** `1 240`, `12.4`, `0.35`: at most three significant digits, except for large numbers; – for no value. */
export function figureText(figure: number | null, unit?: Unit): string {
  if (figure === null) return '–';
  const value = unit ? scaled(figure, unit) : figure;
  if (value >= 100 || Number.isInteger(value)) return integer(Math.round(value));
  return value.toFixed(value >= 10 ? 1 : 2);
}
