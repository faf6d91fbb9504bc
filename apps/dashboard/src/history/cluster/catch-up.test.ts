import type { Progress } from '@quorate/contract';
import { expect, test } from 'vitest';
import { catchUpOf } from './catch-up.js';

const progress = (changes: Partial<Progress>): Progress => ({
  id: 'n4',
  state: 'replicate',
  match: 0,
  next: 1,
  inflight: 0,
  snapshot: null,
  lastContactMs: 5,
  ...changes,
});

test("a follower's progress is its match index compared with the commit index", () => {
  expect(catchUpOf(progress({ match: 25 }), 100)).toEqual({
    by: 'entries',
    share: 0.25,
    missing: 75,
  });
});

test('entries that a follower has committed are not missing, even if the leader does not know of them', () => {
  expect(catchUpOf(progress({ match: 0 }), 100, 99)).toMatchObject({ share: 0.99, missing: 1 });
});

test('progress never exceeds 100 %', () => {
  expect(catchUpOf(progress({ match: 120 }), 100)).toMatchObject({ share: 1, missing: 0 });
  expect(catchUpOf(progress({}), 0)).toMatchObject({ share: 1, missing: 0 });
});

test('during a snapshot transfer, progress counts bytes', () => {
  const snapshot = { index: 90, receivedBytes: 300, bytes: 400 };
  const catchUp = catchUpOf(progress({ state: 'snapshot', snapshot }), 100);
  expect(catchUp).toEqual({ by: 'snapshot', share: 0.75, missing: 100 });
});
