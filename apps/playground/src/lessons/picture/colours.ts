import type { Tone } from '../lesson.js';

/** The values that lessons write. White text is readable on each. */
const valueColours: Readonly<Record<string, string>> = {
  red: '#d21f1f',
  green: '#1a7f37',
  blue: '#1c5fe0',
  pink: '#c92a8c',
};

/** undefined for a value that names no colour. */
export const colourOfValue = (value: string): string | undefined => valueColours[value];

export function colourOfTone(tone: Tone): string {
  return tone ? { good: 'var(--ok)', bad: 'var(--crit)' }[tone] : 'var(--ink)';
}
