import { fc, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { durationIn } from './duration.js';

test.each([
  ['1h30m', 5_400_000],
  ['1 hour 30 minutes', 5_400_000],
  ['1.5H', 5_400_000],
  ['5min', 300_000],
  ['"5m"\r', 300_000],
  ['5ms', 5],
  ['1m5ms', 60_005],
  ['.5', 500],
  ['2w', 1_209_600_000],
  ['0', 0],
])('%j is a time of %i ms', (text, ms) => {
  expect(durationIn(text, 's')).toBe(ms);
});

test.each(['', 's', '1h30', '1:30', '1,5s', '1 000', '-1s', '1s500m', '1mo', '1e3', '1.2.3s'])(
  '%j is not a time',
  (text) => {
    expect(durationIn(text, 's')).toBeNaN();
  },
);

test.prop([fc.nat(99), fc.nat(99), fc.nat(99), fc.nat(999), fc.constantFrom('', ' ')])(
  'a time is the sum of its parts',
  (h, m, s, ms, gap) => {
    const text = [h, 'h', m, 'm', s, 's', ms, 'ms'].join(gap);
    expect(durationIn(text, 's')).toBe(((h * 60 + m) * 60 + s) * 1000 + ms);
  },
);

test.prop([fc.string({ unit: fc.constantFrom('1', '0', '.', ' ', '-', 'm', 's', 'h', 'in') })])(
  'only a text that begins with a number and has no sign is a time',
  (text) => {
    if (durationIn(text, 'ms') >= 0) expect(text).toMatch(/^ *\.?\d[^-]*$/);
    else expect(durationIn(text, 'ms')).toBeNaN();
  },
);
