import { expect, test } from 'vitest';
import { frame, leading, status } from '../../../../test/fixtures.js';
import { History } from '../../../history/history.js';
import { timeOfEntry } from './entry-time.js';

test('an entry has a time only if the page saw its leader append it', () => {
  const history = new History();
  for (const [t, words] of [
    [1_000, leading('n1', { term: 3, lastIndex: 10 })],
    [1_050, leading('n1', { term: 3, lastIndex: 12 })],
    [60_000, leading('n1', { term: 3, lastIndex: 13 })],
    [60_100, status('n2', { term: 3, lastIndex: 0 })],
    [60_200, status('n2', { term: 3, lastIndex: 13 })],
  ] as const) {
    history.take({ t, kind: 'frame', node: words.id, frame: frame(words) });
  }
  const times = [10, 11, 12, 13, 14].map((index) => timeOfEntry(history, { index, term: 3 }));
  expect(times).toEqual([null, 1_050, 1_050, null, null]);
});
