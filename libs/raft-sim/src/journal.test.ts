import { expect, test } from 'vitest';
import { Journal } from './journal.js';

test('a story keeps the latest lines in order', () => {
  const timeline = { now: 0 };
  const journal = new Journal(timeline, 3);
  for (const at of [1, 2, 3, 4, 5]) {
    timeline.now = at;
    journal.log('n1', () => `event ${at}`);
  }
  expect(journal.story).toEqual([
    '     3.000  n1        event 3',
    '     4.000  n1        event 4',
    '     5.000  n1        event 5',
  ]);
});

test('a line that is not read is never formatted', () => {
  const journal = new Journal({ now: 3 }, 1);
  let words = 0;
  for (let line = 0; line < 3; line++) journal.log('n1', () => `${words++}`);
  expect(journal.story).toEqual(['     3.000  n1        0']);
  expect(words).toBe(1);
});
