import { expect, it } from 'vitest';
import { closingQuote } from './text.js';

it.each(['', 'a,[', '"', '\\', '\\"', '"\\\\', 'ü\n"—"'])(
  'the JSON string of %j ends at its last quote, whatever it escapes',
  (value) => {
    const json = JSON.stringify(value);
    expect(closingQuote(`[${json},"next"]`, 1)).toBe(json.length);
  },
);

it.each(['"', '"a', '"a\\"', '"a\\'])('the unclosed string %s ends with the text', (text) => {
  expect(closingQuote(text, 0)).toBe(text.length);
});

it('a string may have millions of escapes', () => {
  const json = JSON.stringify('"a'.repeat(5_000_000));
  expect(closingQuote(json, 0)).toBe(json.length - 1);
});
