import { expect, test } from 'vitest';
import { leading } from '../../../../test/fixtures.js';
import { Recorded } from '../../../../test/recorded.js';
import type { History } from '../../../history/history.js';
import { readRecording } from '../../../history/recording/read-recording.js';
import { writeRecording } from '../../../history/recording/write-recording.js';
import { feedOf } from './feed.js';

/** The leader reports each use of a quota of 100 bytes, one in each second. */
function storeUsing(...uses: number[]): Recorded {
  const record = new Recorded();
  for (const [at, usedBytes] of uses.entries()) {
    record.frame('n1', at * 1_000, leading('n1', { quota: { usedBytes, limitBytes: 100 } }));
  }
  return record;
}

/** The page reads each use of a limit of 100 bytes, one in each second. With null, the limit is removed. */
function prefixUsing(record: Recorded, ...uses: (number | null)[]): History {
  const limit = { prefix: 'cache/', limitBytes: 100, percent: null, source: 'operator' } as const;
  for (const [at, usedBytes] of uses.entries()) {
    const items = usedBytes === null ? [] : [{ ...limit, usedBytes }];
    record.history.take({ t: record.t(at * 1_000), kind: 'limits', items });
  }
  return record.history;
}

const sentences = (history: History, until = Infinity, withStore = true) =>
  feedOf(history, until, { withStore })
    .map(({ text }) => text)
    .reverse();

test('the feed says when the store became full, and when it had room again', () => {
  const record = storeUsing(10, 85, 100, 90, 10);
  expect(sentences(record.history)).toEqual([
    'The store is almost full',
    'The store is full',
    'The store has free space again, but is almost full',
    'The store has free space again',
  ]);
  expect(sentences(record.history, record.t(2_000)).at(-1)).toBe('The store is full');
});

test('a store that stays near its quota has one line', () => {
  expect(sentences(storeUsing(100, 97, 100, 96, 99).history)).toEqual(['The store is full']);
});

test('a full prefix has room again when its keys or its limit are removed', () => {
  const [full, room] = ['The prefix “cache/” is full', 'The prefix “cache/” has free space again'];
  const history = prefixUsing(new Recorded(), 10, 100, 10, 100, null);
  expect(sentences(history)).toEqual([full, room, full, room]);
});

test('a recording and a scoped token show a full store, but no prefix', async () => {
  const history = prefixUsing(storeUsing(100), 100);
  const span = { from: 0, to: Number.MAX_SAFE_INTEGER };
  const options = { span, redacted: false, product: '0.1.0', madeAt: 0 };
  const file = await new Response(writeRecording(history, options)).blob();
  expect(sentences((await readRecording(file)).history)).toEqual(['The store is full']);
  expect(sentences(history, Infinity, false)).toEqual(['The store is full']);
});
