import { expect, test } from 'vitest';
import { replay } from '../lab/checker/replay.js';
import { maxCodeLength, packWork, unpackWork, type Work } from './lab-link.js';
import { pack } from './packing.js';

/** Of version 1. Links like it are in use, so it must always open. */
const recorded =
  'H4sIAAAAAAAAA3VQsWrEMAz9FaOpBcEludLB5TIedG63kMHnqDlDLB-yk5aG_Fm3_lhxLrS3dDDiPfnpPWmGiSS6wKBLBBs6iqBnuGQyJtBgA8ekNqwO6m5WdhQhTq8kHtUQerXcq0P9T-dJ7Xaql-8vhgWzWedsnjtyNG8ECDJydryN0ZF1GUTQzW-UFmEIfaaassXttQgnk-z5xX0S6McHBB8mWnXJeRLFJSBwWfM-1329YismntVKCcVkJF3BJqny1-pPUmVvw_GdZLUvcIabTUFXCFNI1B2DgOZxGNaooJsCyzZf1XuXnrmjD9DFkkMLDc6cBjpK8FfJsvwAa5hEYYsBAAA';

test('a recorded link of version 1 has its code and verdict, and its run does the same damage', async () => {
  const { codes, verdict, run } = (await unpackWork(recorded)) as Work;
  expect(codes).toEqual({
    persist: 'const persist = ({ currentTerm, log }) => ({ currentTerm, log }); // grün',
  });
  expect(verdict).toBe('unsafe');
  expect(run && replay(run)?.damage?.type).toBe('two-leaders');
});

test('a new link opens with all that it was given', async () => {
  const work = (await unpackWork(recorded)) as Work;
  expect(await unpackWork(await packWork(work))).toEqual(work);
});

test('a link that is cut off anywhere is damaged', async () => {
  for (let length = 0; length < recorded.length - 1; length += 7) {
    expect(await unpackWork(recorded.slice(0, length))).toBe('damaged');
  }
});

test.each([
  ['damaged', { version: 1, codes: { other: '' } }],
  ['damaged', { version: 1, codes: { persist: 'x'.repeat(maxCodeLength + 1) } }],
  ['damaged', { version: 1, codes: {}, run: { moves: ['explode n1'] } }],
  ['newer', { version: 2 }],
])('a link with other content is refused as %s (case %#)', async (problem, content) => {
  expect(await unpackWork(await pack(content))).toBe(problem);
});

test('a huge link is refused before it is unpacked', async () => {
  expect(await unpackWork('A'.repeat(500_001))).toBe('too-long');
});
