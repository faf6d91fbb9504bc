import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const tokens = readFileSync(join(import.meta.dirname, 'tokens.css'), 'utf8');
/** The hue of `--crit` in OKLCH, degrees. */
const red = 25;

test.each([2, 3])(
  'term %i, which a new cluster soon has, is far from the red of a rejection',
  (term) => {
    const colours = new RegExp(`--term-${term}: .*`).exec(tokens)![0];
    const distances = [...colours.matchAll(/ (\d+)\)/g)].map(([, hue]) =>
      Math.abs(Number(hue) - red),
    );
    expect(distances.map((degrees) => Math.min(degrees, 360 - degrees) > 60)).toEqual([true, true]);
  },
);
