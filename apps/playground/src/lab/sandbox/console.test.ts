import { expect, test } from 'vitest';
import { muteConsole, outputOf } from './console.js';

const muted = { ...console };
muteConsole(muted);

test('only the output of the recorded call is kept, even if it throws', () => {
  muted.log('during the search');
  const circular: unknown[] = [];
  circular.push(circular);
  const output = outputOf(() => {
    muted.assert(true, 'holds');
    muted.log('voters', new Set(['n2']), undefined, null);
    muted.warn(circular);
    throw new Error('bug');
  }, 100);
  expect(output).toBe('voters ["n2"] undefined null\n[not serializable]');
});

test('output beyond the limit is truncated visibly', () => {
  expect(outputOf(() => ['ab', 'cd', 'ef'].forEach((text) => muted.log(text)), 5)).toBe('ab\ncd…');
});
